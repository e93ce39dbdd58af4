"""Receives readings from Bluetooth thermometers for --sensor bluetooth, using Home Assistant's packet decoders.

The optional argument is a comma-separated list of the addresses to record, or --check, which only reports missing prerequisites.
Each reading is one JSON line on stdout. On stderr, lines that begin with "listening", "found" or "left out" are for the peer's log.
The last of the other lines on stderr says why the script exited.
"""

from __future__ import annotations

import asyncio
import importlib
import json
import logging
import math
import re
import signal
import sys
import time
from dataclasses import dataclass, field
from typing import Any

MAKERS = ("Govee", "INKBIRD", "Xiaomi", "BTHome", "Ruuvitag", "SensorPush", "ThermoPro", "ThermoBeacon", "Qingping")
# Maps a decoder's key and unit to a column. Barbecue probes (temperature_probe_1) are excluded: they report any frost as 0 °C.
COLUMNS = {("temperature", "°C"): "temperature_c", ("humidity", "%"): "humidity_pct", ("battery", "%"): "battery_pct",
           ("voltage", "mV"): "battery_mv"}
ADAPTER = "org.bluez.Adapter1"
MAX_DEVICES = 2000
POLL_S = 5
TIMEOUT_S = 30
SILENCE_S = 300


@dataclass(frozen=True)
class Quirk:
    """A known case of wrong decoder output. A packet has the quirk if its name, model and values all match."""

    reason: str
    # A regex for the start of the device's advertised name. Until the device has sent a name, its address is matched instead.
    name: str = ""
    # A prefix of the model name that the decoder reports.
    model: str = ""
    values: dict[str, float] = field(default_factory=dict)
    # The column to drop. If empty, the whole packet is dropped.
    column: str = ""

    def matches(self, name: str, model: str, values: dict[str, float]) -> bool:
        device_matches = re.match(self.name, name) is not None and model.startswith(self.model)
        return device_matches and self.values.items() <= values.items()


QUIRKS = (
    # Match only these exact pairs: an IBS-P01B sends 655.35 % with a valid temperature, and a wet sensor sends 103 %.
    # Inkbird's ITH-11-B: https://github.com/home-assistant/core/issues/147584
    Quirk("it holds no measurement", values={"temperature_c": 0, "humidity_pct": 6553.5}),
    # ThermoPro's TP357S: https://github.com/home-assistant/core/issues/161143
    Quirk("it holds no measurement", values={"temperature_c": -0.1, "humidity_pct": 255}),
    # The decoder mistakes an H5112 for an H5108: https://github.com/Bluetooth-Devices/govee-ble/issues/200
    Quirk("it is really an H5112, which alternates between two probes", name=r"(GV|Govee_)H?5112"),
    # In govee-ble 0.44.0, decode_temps_from_4_bytes turns -9.8 °C into 0.9 °C.
    Quirk("the decoder reads a frost of this model as above 0 °C", name=r".*H5106"),
    # Theengs Decoder also gives no humidity under the name GV5108. The model alone is not enough, since govee-ble 0.44.0 calls other
    # devices with packets of that length H5108 too.
    Quirk("this model says 60 % without measuring it", name=r"(GV|Govee_)H?5108|[0-9A-F:-]{17}$", model="Govee H5108",
          values={"humidity_pct": 60}, column="humidity_pct"),
)


@dataclass
class Device:
    """The state kept for one Bluetooth address."""

    # Bleak's last manufacturer data and service data objects. They are compared by identity to detect a new payload.
    payloads: tuple[object, object] = (None, None)
    # The (time, value) of each column that is not printed yet. Some models send humidity and battery in separate packets.
    values: dict[str, tuple[float, float]] = field(default_factory=dict)
    printed_minute: int | None = None
    # Each reason for dropping data is logged only once per device.
    logged_reasons: set[str] = field(default_factory=set)

    def has_recent_row(self, minute: int) -> bool:
        return self.printed_minute in (minute, minute - 1)

    def log_dropped(self, what: str, reason: str) -> None:
        if reason not in self.logged_reasons:
            self.logged_reasons.add(reason)
            log(f"left out {what}: {reason}")


def log(line: str) -> None:
    print(line, file=sys.stderr, flush=True)


def column_values(update: Any) -> dict[str, float]:
    """Returns a decoder's numeric values by column. Ignores the values of a second device at the same address."""
    found = {}
    for key, value in update.entity_values.items():
        column = COLUMNS.get((str(key.key), str(update.entity_descriptions[key].native_unit_of_measurement)))
        is_number = type(value.native_value) in (int, float) and math.isfinite(value.native_value)
        if column and is_number and key.device_id is None:
            found[column] = round(value.native_value, 2)
    return found


def decode(decoders: dict[str, Any], packet: Any) -> tuple[str, dict[str, float]]:
    """Returns a packet's model and values. The model is empty if no decoder supports the packet."""
    model = ""
    for maker, decoder in decoders.items():
        parser = decoder()  # A reused parser would repeat the values of earlier packets.
        try:
            if not parser.supported(packet):
                continue
            update = parser.update(packet)
            values = column_values(update)
            kind = re.sub(r"[^\w ./-]", "", str(next(iter(update.devices.values())).model))[:40]
        except Exception:  # Any device in range can send a malformed packet, which must not stop the script.
            values, kind = {}, "with a damaged packet"
        model = kind if kind.lower().startswith(maker.lower()) else f"{maker} {kind}"
        if values:
            return model, values
    return model, {}


class Receiver:
    """Prints each device's first temperature of each clock minute, so hosts usually pick the same packet and the group records it once."""

    def __init__(self, decoders: dict[str, Any], wanted: list[str], cached: set[str]) -> None:
        from habluetooth import BluetoothServiceInfoBleak
        self.wrap = BluetoothServiceInfoBleak.from_device_and_advertisement_data
        self.decoders = decoders
        self.wanted = wanted
        self.cached = cached
        self.devices: dict[str, Device] = {}
        self.last_packet_at = time.monotonic()
        self.is_silent = False

    def note_silence(self) -> None:
        """Logs each period of silence only once, so that a host with no device in range does not fill its log."""
        if not self.is_silent:
            log(f"listening, but no packet has come for {SILENCE_S // 60} minutes: the adapter may hang, so it is switched off and on"
                " at that interval until one comes")
        self.is_silent = True

    def hear(self, sender: Any, data: Any) -> None:
        """Bleak calls this even if just the signal strength changed. A payload is new only if Bleak replaced the object that holds it."""
        self.last_packet_at = time.monotonic()
        if self.is_silent:
            log("listening, and packets come again")
            self.is_silent = False
        if self.wanted and sender.address not in self.wanted:
            return
        properties = data.platform_data[1]
        payloads = (properties.get("ManufacturerData"), properties.get("ServiceData"))
        device = self.devices.pop(sender.address, None) or Device(payloads if sender.address in self.cached else (None, None))
        self.devices[sender.address] = device
        if len(self.devices) > MAX_DEVICES:  # Evict the least recently seen address, since phones keep changing theirs.
            del self.devices[next(iter(self.devices))]
        fresh = data._replace(manufacturer_data={} if payloads[0] is device.payloads[0] else data.manufacturer_data,
                              service_data={} if payloads[1] is device.payloads[1] else data.service_data)
        device.payloads = payloads
        try:
            if fresh.manufacturer_data or fresh.service_data:
                self.record(device, self.wrap(sender, fresh, "local", self.last_packet_at, False))
        except Exception as error:  # Bleak would swallow the exception, and this host would silently stop recording.
            sys.exit(f"the Bluetooth libraries fail with {error!r}: use those of Debian 13")

    def record(self, device: Device, packet: Any) -> None:
        sensor = "ble-" + packet.address.replace(":", "").lower()
        model, values = decode(self.decoders, packet)
        if not model:
            return
        for quirk in QUIRKS:
            if quirk.matches(packet.name, model, values):
                device.log_dropped(f"{quirk.column or 'a packet'} of {sensor} ({model})", quirk.reason)
                if not quirk.column:
                    return
                del values[quirk.column]
        device.values.update({column: (packet.time, value) for column, value in values.items()})
        minute = int(time.time() // 60)
        if "temperature_c" in values and minute != device.printed_minute:
            if device.printed_minute is None:
                log(f"found {sensor}: {model}")
            recent = {column: value for column, (heard, value) in device.values.items() if packet.time - heard < 60}
            print(json.dumps({"sensor_id": sensor, **recent, "rssi": packet.rssi}), flush=True)
            device.printed_minute = minute
            device.values.clear()
        elif not device.has_recent_row(minute):  # Log only if readings are missing: battery-only packets between them are normal.
            device.log_dropped(f"a packet of {sensor} ({model})",
                               "it has no temperature within the decoder's range, is encrypted, or is of a model that is not recorded")


async def call(bus: Any, service: str, path: str, method: str, signature: str = "", *body: object) -> Any:
    """Calls a D-Bus method of bluetoothd, without auto-starting the daemon if it was stopped."""
    from dbus_fast import Message, MessageFlag
    interface, member = method.split(".")
    message = Message(service, path, "org.freedesktop.DBus." + interface, member, signature=signature, body=list(body),
                      flags=MessageFlag.NO_AUTOSTART)
    reply = await asyncio.wait_for(bus.call(message), TIMEOUT_S)
    if str(reply.error_name).endswith(("ServiceUnknown", "NameHasNoOwner")):
        sys.exit("bluetoothd has stopped: sudo systemctl enable --now bluetooth")
    if reply.error_name:
        raise OSError(reply.error_name, *reply.body)
    return reply


async def listen(decoders: dict[str, Any], argument: str, greeting: str) -> None:
    from bleak import BleakScanner  # These libraries are installed with any decoder, so main checks for a decoder first.
    from dbus_fast import BusType, Variant
    from dbus_fast.aio import MessageBus
    bus = await asyncio.wait_for(MessageBus(bus_type=BusType.SYSTEM).connect(), TIMEOUT_S)
    reply = await call(bus, "org.bluez", "/", "ObjectManager.GetManagedObjects")
    if argument == "--check":
        return
    # Use bluetoothd's unique bus name, so that calls fail after a restart of the daemon, which forgets our scan.
    daemon, objects = reply.sender, reply.body[0]
    adapters = sorted((not each[ADAPTER]["Powered"].value, path) for path, each in objects.items() if ADAPTER in each)
    if not adapters:
        sys.exit("bluetoothd has no adapter: sudo systemctl restart bluetooth")
    path = adapters[0][1]
    cached = {each["org.bluez.Device1"]["Address"].value for each in objects.values() if "org.bluez.Device1" in each}
    receiver = Receiver(decoders, argument.upper().split(",") if argument else [], cached)
    # Without DuplicateData, BlueZ caches an Inkbird's earlier packets, and does not report a packet that repeats one of them.
    scanner = BleakScanner(receiver.hear, adapter=path.split("/")[-1], bluez={"filters": {"DuplicateData": True}})
    while True:
        await call(bus, daemon, path, "Properties.Set", "ssv", ADAPTER, "Powered", Variant("b", True))
        await asyncio.wait_for(scanner.start(), TIMEOUT_S)
        if greeting:
            log(greeting)
        greeting, receiver.last_packet_at = "", time.monotonic()
        while time.monotonic() - receiver.last_packet_at < SILENCE_S:
            await asyncio.sleep(POLL_S)
            # Bleak notices neither a restart of bluetoothd nor rfkill.
            if not (await call(bus, daemon, path, "Properties.Get", "ss", ADAPTER, "Discovering")).body[0].value:
                sys.exit("the Bluetooth adapter has stopped listening, and is started again")
        # Power-cycle the adapter, because it can hang while still reporting that it is scanning.
        receiver.note_silence()
        await call(bus, daemon, path, "Properties.Set", "ssv", ADAPTER, "Powered", Variant("b", False))
        await asyncio.wait_for(scanner.stop(), TIMEOUT_S)


def main(argument: str = "") -> None:
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # Exit on the next write if the peer was killed.
    logging.disable()  # The decoders would otherwise log a message for each packet.
    decoders = {}
    for maker in MAKERS:
        try:
            decoders[maker] = getattr(importlib.import_module(maker.lower() + "_ble"), maker + "BluetoothDeviceData")
        except ImportError:
            continue
    packages = " ".join(f"python3-{maker.lower()}-ble" for maker in MAKERS if maker not in decoders)
    if not decoders:
        sys.exit(f"no Bluetooth decoder is installed: with Debian 13 or later, sudo apt install {packages}")
    remark = f"decoders for some Bluetooth thermometers are missing: sudo apt install {packages}" if packages else ""
    try:
        asyncio.run(listen(decoders, argument, "listening; " + remark if remark else "listening"))
    except Exception as error:
        sys.exit(f"Bluetooth fails with {error!r}: sudo systemctl restart bluetooth")
    print(remark)


if __name__ == "__main__":
    main(*sys.argv[1:])
