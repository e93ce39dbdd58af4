// Computes the tile grid. All places share one grid so that their tiles line up. If there are few tiles, they grow to fill the screen.

/** @typedef {{columns: number, height: number, shape: 'small' | 'wide' | 'tall'}} Layout app.css has a tile style for each shape */

/** The gap between tiles and the height of a place's heading, in pixels. Both must match app.css. */
const GAP = 10, HEADING = 36;
const MIN_WIDTH = 144, MAX_WIDTH = 700, MAX_HEIGHT = 270;
/** The ratio of width to height at which a tile looks largest. */
const ASPECT_RATIO = 1.7;
/** The minimum tile width for a small chart beside the value, and the minimum height for a large chart below the value. */
const WIDE = 225, TALL = 145;

/**
 * Counts the rows of tiles and of headings, given each place's tile count. A place shares the previous place's row if all its tiles fit.
 *
 * @type {(places: number[], columns: number) => {rows: number, headings: number}}
 */
function pack(places, columns) {
  let rows = 0, headings = 0, free = 0;
  for (const tiles of places) {
    if (tiles > free) {
      rows += Math.ceil(tiles / columns);
      headings++;
      free = columns;
    }
    free = Math.max(0, free - tiles);
  }
  return {rows, headings: places.length > 1 ? headings : 0};
}

/** @type {(width: number, height: number) => Layout['shape']} */
function shapeOf(width, height) {
  if (height >= TALL) return 'tall';
  return width >= WIDE ? 'wide' : 'small';
}

/**
 * Returns the layout with the largest tiles. If the tiles cannot all fit on the screen, this is the layout with the fewest rows.
 *
 * @param {number[]} places the number of tiles in each place
 * @param {number} width
 * @param {number} height
 * @returns {Layout}
 */
export function layoutFor(places, width, height) {
  const fewest = Math.max(1, Math.ceil(width / MAX_WIDTH)), most = Math.max(fewest, Math.floor((width + GAP) / (MIN_WIDTH + GAP)));
  const choices = Array.from({length: most - fewest + 1}, (_, i) => {
    const columns = fewest + i, {rows, headings} = pack(places, columns);
    const tileWidth = (width + GAP) / columns - GAP, size = Math.min(tileWidth / ASPECT_RATIO, MAX_HEIGHT);
    const rowHeight = (height - headings * HEADING) / rows - GAP;
    return {columns, tileWidth, size: Math.min(size, rowHeight), height: Math.floor(Math.min(rowHeight, tileWidth, MAX_HEIGHT))};
  });
  const best = choices.reduce((a, b) => b.size > a.size ? b : a);
  return {columns: best.columns, height: best.height, shape: shapeOf(best.tileWidth, best.height)};
}

/** The usual height of everything above the tiles. It is not measured, because an alarm must not rearrange the tiles. */
const TOP_AREA_PX = 225;

/** @param {HTMLElement} list the list of places, each of which contains a list of tiles */
export function arrange(list) {
  const sections = /** @type {HTMLElement[]} */ ([...list.children]);
  const places = sections.map(section => section.lastElementChild.childElementCount);
  if (!list.clientWidth) return;
  const {columns, height, shape} = layoutFor(places, list.clientWidth, innerHeight - TOP_AREA_PX);
  list.dataset.shape = shape;
  list.style.setProperty('--columns', String(columns));
  list.style.setProperty('--height', height + 'px');
  sections.forEach((section, i) => {
    section.style.setProperty('--span', String(Math.min(places[i], columns)));
    section.style.setProperty('--rows', String(Math.ceil(places[i] / columns)));
  });
}
