// A browser that cannot run the page would blame the host. This file is written for the oldest ones, and shows them a notice in its place.
// Of all that the page needs, these came last: in Safari 15.4, Chrome 97 and Firefox 104.
if (!Array.prototype.findLast || !Object.hasOwn || !window.HTMLDialogElement) {
  document.documentElement.className = 'too-old';
}
