// Reloads the dashboard after Back, Forward or a tab restore, when browsers reuse cached files that may predate an upgrade.
// A reload revalidates the files. This is a classic script so that it runs before the modules load. Otherwise the browser would discard the
// modules that the reload interrupts, and download them again in full.
const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded;
if (visit?.type === 'back_forward' || wasDiscarded) {
  location.reload();
}
