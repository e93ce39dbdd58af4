// Takes a sensor out of service, and back. The route is the one for sensors only, since a host may have the same name.

import {act, commit, entry, form} from './dialog.js';
import {button} from './dom.js';

const ROUTE = 'retire/sensor';

/** @type {(id: string, name: string) => void} */
export function retire(id, name) {
  form({title: 'Retire ' + name, action: 'Retire',
    about: `${name} will no longer be watched, and leaves the page. Its open alarms end. Its readings and past reports stay, `
      + 'and you can bring it back with its limits.',
    send: () => commit(ROUTE, {sensor: id}, [ROUTE, {sensor: id, undo: true}])});
}

/** @type {(id: string, name: string, by: string) => HTMLElement} its line in the list of hidden sensors */
export const retiredEntry = (id, name, by) => entry(name, 'Retired, by ' + by,
  button('Watch again', () => act('Watch again', ROUTE, {sensor: id, undo: true}, [ROUTE, {sensor: id}])));
