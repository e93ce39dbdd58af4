// Beeps on the wall display during an unacknowledged alarm. Browsers block sound until a user interacts, so the button asks for a tap.

import {$, say} from '../common/dom.js';
import {settle, state} from '../common/state.js';

const EVERY_MS = 2000, HERTZ = 880, BEEP_S = 0.15, BEEPS = 3;
/** @type {AudioContext | undefined} */
let audio;

/**
 * @param {boolean} isOn
 * @param {boolean} mayPlay
 */
export function soundLabel(isOn, mayPlay) {
  if (!isOn) return 'Sound is off';
  return mayPlay ? 'Sound is on' : 'The browser blocks sound: tap here';
}

const isAllowed = () => audio?.state === 'running';

function show() {
  say($('sound'), soundLabel(state.hasSound, isAllowed()));
  $('sound').setAttribute('aria-pressed', String(state.hasSound));
  $('sound').classList.toggle('blocked', state.hasSound && !isAllowed());
}

/** Starts audio. The promise resolves once the browser allows sound, which may never happen. */
function start() {
  audio ??= new AudioContext();
  audio.onstatechange = show;
  return audio.resume();
}

/** @param {number} times */
function beep(times) {
  for (let i = 0; i < times; i++) {
    const tone = new OscillatorNode(audio, {type: 'square', frequency: HERTZ}), from = audio.currentTime + 2 * i * BEEP_S;
    tone.connect(audio.destination);
    tone.start(from);
    tone.stop(from + BEEP_S);
  }
}

/** @param {() => boolean} isRinging checks the last known alarms, so that the sound continues if the host fails */
export function offerSound(isRinging) {
  $('sound').hidden = false;
  $('sound').addEventListener('click', () => {
    settle({hasSound: !state.hasSound || !isAllowed()});
    if (state.hasSound) start().then(() => beep(1)); // One beep lets the user adjust the volume.
    show();
  });
  if (state.hasSound) start();
  show();
  setInterval(() => state.hasSound && isAllowed() && isRinging() && beep(BEEPS), EVERY_MS);
}
