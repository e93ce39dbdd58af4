/**
 * Parses channel URLs and calls the notification services behind them, such as ntfy, Telegram and email. Start with
 * {@link NotificationService}, the table of all services.
 *
 * <p>Each destination in a URL becomes one {@link Sender}, which holds the address and credentials. These secrets
 * are not shared with the group. The {@code delivery} package decides what to send, when, and from which host.
 */
package sensornet.monitor.notify.channel;
