// Hides the rows of alarms that would make the banner taller than half of the screen. The "Show all" button reveals them.

import {$, say} from '../common/dom.js';

/** On a very low screen, or beside many other problems, these rows matter more than the height. */
const MIN_ROWS = 2;
let fitting = Infinity, showsAll = false;

/** @type {(rows: Element[]) => number} Returns how many rows fit, or Infinity if all do. */
function countFitting(rows) {
  rows.forEach(row => row.classList.remove('cut'));
  const excess = () => $('health').offsetHeight - document.documentElement.clientHeight / 2;
  $('show-all').hidden = true;
  if (rows.length <= MIN_ROWS || excess() <= 0) return Infinity;
  $('show-all').hidden = false;
  const bottom = $('alarms').getBoundingClientRect().bottom - excess();
  return Math.max(MIN_ROWS, rows.filter(row => row.getBoundingClientRect().bottom < bottom).length);
}

/** @type {(row: Element) => boolean} An acknowledged alarm moves to the end of the list, and must not vanish under the user. */
const isInUse = row => row.querySelector('[open]') !== null || row.contains(document.activeElement);

export function fitRows() {
  const rows = [...$('alarms').querySelectorAll('.rows > li')], hadFocus = document.activeElement === $('show-all');
  // Nothing moves while the user reads something that she has unfolded.
  if (!$('health').querySelector('[open]:not([hidden])')) fitting = countFitting(rows);
  const hasMore = rows.length > fitting;
  showsAll &&= hasMore;
  rows.forEach((row, i) => row.classList.toggle('cut', i >= fitting && !showsAll && !isInUse(row)));
  $('show-all').hidden = !hasMore;
  say($('show-all'), showsAll ? 'Show fewer' : `Show all ${rows.length}`);
  if (hadFocus) $('show-all').focus({preventScroll: true}); // Measuring has hidden the button for a moment.
}

export function toggleAllRows() {
  showsAll = !showsAll;
  fitRows();
  if (!showsAll) $('health').scrollIntoView({block: 'nearest'});
}
