// Shows a notice in browsers that are too old for the dashboard, where the host would otherwise seem to be down. Use only old syntax here.
// The test covers the newest features that the dashboard needs, which require Safari 15.4, Chrome 97 or Firefox 104.
if (!Array.prototype.findLast || !Object.hasOwn || !window.HTMLDialogElement) {
  document.documentElement.className = 'too-old';
}
