// The steps for connecting each kind of sensor.

import {copyField, make} from '../common/dom.js';

export const WIRED = 'Wired probe (DS18B20)';
/** Each step is a sentence, and optionally a command to copy. */
export const STEPS = {
  [WIRED]: [
    ['For a Raspberry Pi’s first probe only, enable its driver:', 'echo dtoverlay=w1-gpio | sudo tee -a /boot/firmware/config.txt'],
    ['Switch the host off. If you have other hosts, they report it as missing, so the phones ring.'],
    ['Wire one probe: VDD to pin 1, data to pin 7 and GND to pin 6. All probes share one 4.7 kΩ resistor between pins 1 and 7.'],
    ['Put the probe into its appliance, and switch the host on. Let the probe cool for ten minutes, and press Add or Replace on its tile.'],
  ],
  'Bluetooth thermometer': [
    ['Run this once on each host in range, which needs Debian 13. It names any missing package:', 'sudo peer setup --sensor bluetooth'],
    ['Switch the thermometer on. When its tile appears, press “Name it”.'],
  ],
  'Wi-Fi sensor': [
    ['Run this on a host. It prints the URL for your device:', 'sudo peer setup --sensor listen:8086'],
    ['Let the device send its readings to that URL. Give each device its own id after /in/.'],
    ['When its tile appears, press “Set a limit”.'],
  ],
  'File from a data logger': [
    ['Export the readings as CSV or XLSX, and copy the file to a host.'],
    ['Preview the import with the file’s name, and add any option that it asks for:', 'sudo peer import FILE --dry-run'],
    ['If the plan is right, run the command again without --dry-run.'],
  ],
};

/** @param {string[][]} steps */
export const stepList = steps => make('ol', {class: 'steps'},
  ...steps.map(([text, command]) => make('li', {}, text, command ? copyField(command, 'Command') : null)));
