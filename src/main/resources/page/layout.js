// How the tiles use a screen. All places share one grid, so their tiles line up, and a few tiles grow until they fill the first screen.

/** @typedef {{columns: number, height: number, shape: 'small' | 'wide' | 'tall'}} Layout app.css arranges a tile for each shape */

/** In pixels, as app.css has them. */
const GAP = 10, HEADING = 36;
const NARROWEST = 144, WIDEST = 700, HIGHEST = 270;
/** The width of a tile by its height, at which it looks largest. */
const SHAPE = 1.7;
/** From this width on, a tile has room for its small chart beside the value. From this height on, it has room for a large one below. */
const WIDE = 225, TALL = 145;

/**
 * A place stands beside the one before it if it fits there whole.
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
 * The columns that give the largest tiles. If not all can fit, that is the fewest rows.
 *
 * @param {number[]} places how many tiles each has
 * @param {number} width
 * @param {number} height
 * @returns {Layout}
 */
export function layoutFor(places, width, height) {
  const fewest = Math.max(1, Math.ceil(width / WIDEST)), most = Math.max(fewest, Math.floor((width + GAP) / (NARROWEST + GAP)));
  const choices = Array.from({length: most - fewest + 1}, (_, i) => {
    const columns = fewest + i, {rows, headings} = pack(places, columns);
    const tileWidth = (width + GAP) / columns - GAP, size = Math.min(tileWidth / SHAPE, HIGHEST);
    const room = (height - headings * HEADING) / rows - GAP;
    return {columns, tileWidth, size: Math.min(size, room), height: Math.floor(Math.min(room, tileWidth, HIGHEST))};
  });
  const best = choices.reduce((a, b) => b.size > a.size ? b : a);
  return {columns: best.columns, height: best.height, shape: shapeOf(best.tileWidth, best.height)};
}

/** What stands above the tiles on a calm day. It is not measured, since tiles must not change places when an alarm comes. */
const ABOVE = 225;

/** @param {HTMLElement} list of places, each with a list of tiles */
export function arrange(list) {
  const rooms = /** @type {HTMLElement[]} */ ([...list.children]), places = rooms.map(room => room.lastElementChild.childElementCount);
  if (!list.clientWidth) return;
  const {columns, height, shape} = layoutFor(places, list.clientWidth, innerHeight - ABOVE);
  list.dataset.shape = shape;
  list.style.setProperty('--columns', String(columns));
  list.style.setProperty('--height', height + 'px');
  rooms.forEach((room, i) => {
    room.style.setProperty('--span', String(Math.min(places[i], columns)));
    room.style.setProperty('--rows', String(Math.ceil(places[i] / columns)));
  });
}
