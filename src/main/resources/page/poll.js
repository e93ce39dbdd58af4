// Caches responses that seldom change, so that they are not fetched on every poll.

import {ask, changesSent} from './server.js';

const RETRY_MS = 10_000;

/**
 * @template T
 * @param {string} path
 * @param {number} everyMs how long a response is cached; a change made from this tab expires it early
 * @param {T} answer the value to return until the first response arrives
 * @returns {(key?: string) => Promise<T>} a function that returns the latest response, and bypasses the cache when `key` changes
 */
export function polled(path, everyMs, answer) {
  let askedFor = '', due = 0;
  return async (key = '') => {
    const wanted = `${changesSent()} ${key}`;
    if (wanted === askedFor && performance.now() < due) return answer;
    askedFor = wanted;
    try {
      answer = await ask(path);
      due = performance.now() + everyMs;
    } catch (error) { // Keep the cached value. A slow secondary request does not mean that the host is down; /status decides that.
      console.info(`${path}: ${error}`);
      due = performance.now() + RETRY_MS;
    }
    return answer;
  };
}
