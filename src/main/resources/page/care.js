// The menu of a tile.

import {snooze} from './alarms.js';
import {menu} from './dialog.js';
import {addRule} from './rules.js';
import {nameOf} from './sensors.js';
import {change, MOST_CHARTED, state, toggled} from './state.js';

export function showMenu(id) {
  const name = nameOf(id), charted = state.sensors ?? [];
  menu(name, name === id ? '' : id, [
    [charted.includes(id) ? 'Take out of the charts' : 'Add to the charts', () => change({sensors: toggled(charted, id).slice(-MOST_CHARTED)})],
    ['Add a rule …', () => addRule(id)],
    ['Snooze its alarms …', () => snooze(id, name)]]);
}
