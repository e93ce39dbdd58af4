// Shows on the host cards when each monitored host was last heard, and counts down to the timeout after a missed heartbeat.

import {$, say} from '../common/dom.js';

/** @typedef {{host: string, silent_seconds: number, overdue: boolean}} Heartbeat */

/** @type {(heartbeat: Heartbeat, timeoutSeconds: number) => string} */
export function heartbeatText({silent_seconds: silent, overdue}, timeoutSeconds) {
  const heard = `Last heard ${Math.floor(silent)} s ago`;
  if (!overdue) return heard;
  const secondsLeft = Math.ceil(timeoutSeconds - silent);
  return secondsLeft > 0 ? `${heard} · timeout in ${secondsLeft} s` : `${heard} · timed out`;
}

/** @type {(heartbeats: Heartbeat[], timeoutSeconds: number) => void} */
export function showHeartbeats(heartbeats, timeoutSeconds) {
  $('hosts').querySelectorAll('li').forEach(card => {
    const heartbeat = heartbeats.find(one => one.host === card.dataset.host);
    card.classList.toggle('overdue', Boolean(heartbeat?.overdue));
    say(card.querySelector('.heartbeat'), heartbeat ? heartbeatText(heartbeat, timeoutSeconds) : '');
  });
}
