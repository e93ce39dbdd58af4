// Asks the peer every two seconds, and at once when somebody has changed what is shown. Everything is drawn from here, one round at a time.

import {cameFrom, moveIfDead, setGroupName} from './move.js';
import * as alarms from './alarms.js';
import * as care from './care.js';
import * as charts from './charts.js';
import * as dialog from './dialog.js';
import * as download from './download.js';
import {hostsOf, showGroup, showOffline, steady} from './group.js';
import * as notes from './notes.js';
import * as rules from './rules.js';
import {ask, attempt, Refusal} from './server.js';
import {onChange} from './state.js';
import {showStory} from './story.js';
import * as tiles from './tiles.js';

const EVERY_MS = 2000;
/** A tab in the background shows an alarm in its title, and has to know where the other hosts are. */
const HIDDEN_EVERY_MS = 30_000;
let others = [], wake = () => {}, isAsked = false, answeredAt = performance.now();

async function round(isFirst) {
  if (isFirst) others = steady(await ask('neighbours')); // so that nothing moves when it comes
  const status = await ask('status', {brief: ''});
  answeredAt = performance.now();
  const hosts = hostsOf(status, others);
  await alarms.refresh();
  await tiles.refresh(hosts, status.shared_sensors);
  showGroup(status, hosts); // before the charts, which can be slow: an alarm must not wait for them
  alarms.showAlarms();
  if (isFirst || !document.hidden) {
    await care.refresh();
    await rules.refreshPast();
    await charts.refresh();
  }
  rules.showRules();
  dialog.showAccess();
  showStory(status.timeline);
  document.body.classList.remove('loading');
  if (isFirst && cameFrom) dialog.done(`${cameFrom} stopped answering. This page now comes from ${status.peer.id}.`);
  if (isFirst) await attempt(async () => setGroupName((await ask('address')).name));
  if (!isAsked && !isFirst) others = steady(await ask('neighbours')); // last: it waits for hosts that do not answer
}

function soon() {
  isAsked = true;
  wake();
}

onChange(soon);
[tiles, charts, download, dialog, notes, rules].forEach(module => module.listen());
document.addEventListener('visibilitychange', soon);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => { charts.redraw(); soon(); });
new ResizeObserver(charts.resize).observe(document.getElementById('panels'));

for (let isFirst = true; ; isFirst = false) {
  isAsked = false;
  try {
    await round(isFirst);
  } catch (error) {
    console.info(String(error));
    showOffline(error instanceof Refusal ? error.message : '');
    document.body.classList.remove('loading');
    await moveIfDead(performance.now() - answeredAt);
  }
  if (!isAsked) await new Promise(done => { wake = done; setTimeout(done, document.hidden ? HIDDEN_EVERY_MS : EVERY_MS); });
}
