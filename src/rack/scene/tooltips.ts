import type {
  CableTargetResult,
  CableView,
  DeviceId,
  DeviceView,
  HitTestResult,
  PlaceResult,
  PortView,
  RackViewModel,
} from '#rack/model';
import { statusColors } from './colors.ts';
import type { RackTranslator } from './rack-text.ts';
import type { TooltipLine } from './tooltip.ts';

const PLAIN = '#dbe5ec';
const MUTED = '#a8bac7';
const GOOD = '#57e389';
const BAD = '#ff8080';
const WARN = '#ffc866';

/** Returns the tooltip for the object under the pointer. */
export function getHoverTooltip(
  hit: HitTestResult,
  viewModel: RackViewModel,
  text: RackTranslator,
): readonly TooltipLine[] {
  if (hit.kind === 'background') return [];
  if (hit.kind === 'cart')
    return hit.control === null ? [] : [{ text: text(`tip.${hit.control}`), color: PLAIN }];
  if (hit.kind === 'cartItem') return getCartItemTooltip(hit.item, viewModel, text);
  const device = viewModel.devices.find((each) => each.id === hit.device);
  if (device === undefined) return [];
  if (hit.kind === 'part') return getPartTooltip(device, hit.part, viewModel, text);
  if (hit.kind !== 'port')
    return [deviceLine(device, text), { text: describeClickAction(hit, device, text), color: MUTED }];
  const port = device.ports.find((each) => each.id === hit.port);
  if (port === undefined) return [];
  return getPortTooltip(device, port, viewModel, text);
}

function getCartItemTooltip(
  id: string,
  { cart }: RackViewModel,
  text: RackTranslator,
): readonly TooltipLine[] {
  const item = cart?.items.find((each) => each.id === id);
  if (item === undefined) return [];
  const title = { text: `${item.caption} · ${item.detail}`, color: PLAIN };
  return item.isAvailable ? [title, { text: text('tip.dragItem'), color: MUTED }] : [title];
}

/** Describes what anyone can see of a part. It says what the LED shows, and never what that means. */
function getPartTooltip(
  device: DeviceView,
  name: string,
  { cart }: RackViewModel,
  text: RackTranslator,
): readonly TooltipLine[] {
  const part = device.parts.find((each) => each.name === name);
  if (part === undefined || part.kind === 'cable') return [];
  const { kind, slot, isPresent, isTagged, led } = part;
  const label = text(`part.${kind}`, { slot: slot.replace(/^(bay|psu|controller)/, '').toUpperCase() });
  const details = isPresent
    ? [
        text('tip.led', { led: text(`led.${led}`) }),
        isTagged && text('tip.tagged'),
        cart?.acceptsParts === true && text('tip.dragPart'),
      ]
    : [text('tip.empty')];
  return [
    { text: text('tip.port', { device: device.name, port: label }), color: PLAIN },
    ...details.flatMap((line) => (line === false ? [] : [{ text: line, color: MUTED }])),
  ];
}

/** Returns the tooltip shown while a part is held over a place. */
export function getPlaceTooltip({ title, note, ok }: PlaceResult): readonly TooltipLine[] {
  return [{ text: title, color: PLAIN }, ...(note === '' ? [] : [{ text: note, color: ok ? WARN : BAD }])];
}

/** Returns a line with the device's name and status. */
function deviceLine(device: DeviceView, text: RackTranslator): TooltipLine {
  const status = text(`status.${device.status}`);
  return { text: text('tip.device', { device: device.name, status }), color: statusColors[device.status] };
}

function describeClickAction(hit: HitTestResult, device: DeviceView, text: RackTranslator): string {
  if (hit.kind === 'breaker') return text('tip.breaker');
  if (hit.kind === 'systemDisk') return text('tip.systemDisk');
  if (hit.kind === 'console') return text('tip.console', { device: device.name });
  if (hit.kind === 'power') return text('tip.power', { device: device.name });
  return text('tip.closer');
}

/** Returns the tooltip shown while a power button is held. `seconds` is the time remaining. */
export function getPowerHoldTooltip(
  device: DeviceId,
  seconds: number,
  viewModel: RackViewModel,
  text: RackTranslator,
): readonly TooltipLine[] {
  const held = viewModel.devices.find((each) => each.id === device);
  if (held === undefined) return [];
  return [deviceLine(held, text), { text: text('tip.holding', { seconds }), color: WARN }];
}

/** Returns the tooltip shown while a plug is dragged over a port. */
export function getDropTooltip(
  { port, note, ok }: CableTargetResult,
  viewModel: RackViewModel,
  text: RackTranslator,
): readonly TooltipLine[] {
  const title = { text: text('tip.drop', { port: formatPortName(port, viewModel) }), color: PLAIN };
  return note === '' ? [title] : [title, { text: note, color: ok ? WARN : BAD }];
}

/** Returns the device name and the port's printed label, such as `NODE1 · NIC1`. */
function formatPortName(id: string, viewModel: RackViewModel): string {
  for (const device of viewModel.devices) {
    const port = device.ports.find((each) => each.id === id);
    if (port !== undefined) return `${device.name} · ${port.label}`;
  }
  return formatPortId(id);
}

/** Formats `NODE1/nic1` as `NODE1 · nic1`. Used when the device's view model is not available. */
function formatPortId(port: string): string {
  return port.replace('/', ' · ');
}

function getPortTooltip(
  device: DeviceView,
  port: PortView,
  viewModel: RackViewModel,
  text: RackTranslator,
): readonly TooltipLine[] {
  const lines: TooltipLine[] = [
    { text: text('tip.port', { device: device.name, port: port.label }), color: PLAIN },
  ];
  if (port.connection !== '')
    lines.push({ text: text('tip.connection', { name: port.connection }), color: MUTED });
  if (port.broken) lines.push({ text: text('tip.broken'), color: BAD });
  const cable = viewModel.cables.find((each) => each.id === port.cable);
  if (cable === undefined) {
    lines.push({ text: text('tip.free'), color: MUTED });
    return lines;
  }
  const other = otherEnd(cable, port);
  const far = viewModel.devices
    .flatMap((each) => each.ports.map((each2) => ({ device: each, port: each2 })))
    .find((each) => each.port.id === other);
  const name = far === undefined ? formatPortId(other) : `${far.device.name} ${far.port.label}`;
  lines.push({
    text: text('tip.connected', { cable: text(`cable.${cable.cableKind}`), port: name }),
    color: MUTED,
  });
  if (viewModel.hidesCauses === true) {
    const led = text(`led.${port.link === 'up' ? 'green' : 'off'}`);
    return cable.cableKind === 'power'
      ? lines
      : [...lines, { text: text('tip.linkLed', { led }), color: MUTED }];
  }
  lines.push({
    text: `${port.link === 'up' ? '●' : '○'} ${text(`link.${port.link}`)}`,
    color: linkColors[port.link],
  });
  return lines;
}

/** Tooltip colors by link state. A link that is down because a device is off is not shown as an error. */
const linkColors: Readonly<Record<PortView['link'], string>> = {
  up: GOOD,
  down: BAD,
  noPower: WARN,
  off: MUTED,
  empty: MUTED,
};

function otherEnd(cable: CableView, port: PortView): string {
  return cable.from === port.id ? cable.to : cable.from;
}
