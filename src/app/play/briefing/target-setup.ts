import type { Command, DeviceSetup, WorldSetup } from '#domain';
import type { CompiledLevel } from '#levels';

type Level = Pick<CompiledLevel, 'setup' | 'past' | 'reference'>;

const listCommands = ({ past, reference }: Level): readonly Command[] =>
  [...(past?.steps ?? []), ...reference].map(({ command }) => command);

const listCables = (setup: WorldSetup, commands: readonly Command[]) => [
  ...setup.cables,
  ...commands.filter((one) => one.type === 'connectCable'),
];

/**
 * Returns the level's setup with all the devices and cards that its setup steps and reference solution install,
 * and without the servers and arrays that only draw power.
 */
export function getSetupWithSolutionHardware(level: Level): WorldSetup {
  const commands = listCommands(level);
  return withoutBystanders(commands.reduce(withPart, level.setup), commands);
}

/** Whether two of the nodes end up with a second network. A team of adapters counts as one. */
export function hasPrivateNetwork(level: Level, nodes: readonly string[]): boolean {
  const commands = listCommands(level);
  const ports = listCables(level.setup, commands)
    .filter(({ cableKind }) => cableKind === 'lan' || cableKind === 'crossover')
    .flatMap(({ from, to }) => [from, to]);
  const teamed = commands.flatMap((one) =>
    one.type === 'teamAdapters' ? one.adapters.slice(1).map((adapter) => `${one.node}/${adapter}`) : [],
  );
  const countNetworks = (node: string) =>
    new Set(ports.filter((port) => port.startsWith(`${node}/`) && !teamed.includes(port))).size;
  return nodes.filter((node) => countNetworks(node) > 1).length > 1;
}

function withoutBystanders(setup: WorldSetup, commands: readonly Command[]): WorldSetup {
  const cables = listCables(setup, commands);
  const listDevices = (isPower: boolean) =>
    cables
      .filter(({ cableKind }) => (cableKind === 'power') === isPower)
      .flatMap(({ from, to }) => [from, to].map((port) => port.split('/')[0]));
  const [powered, connected] = [listDevices(true), listDevices(false)];
  const devices = setup.devices.filter(
    ({ name, deviceKind }) =>
      !['server', 'storageArray'].includes(deviceKind) || connected.includes(name) || !powered.includes(name),
  );
  return devices.length === setup.devices.length ? setup : { ...setup, devices };
}

function withPart(setup: WorldSetup, command: Command): WorldSetup {
  const { shelf, devices, disks } = setup;
  if (command.type === 'fitCard') {
    const card = shelf?.cards.find((part) => part.card === command.card);
    if (card === undefined) return setup;
    const port = { name: `slot${command.slot}`, portKind: card.portKind, label: '' };
    return {
      ...setup,
      devices: devices.map((device) =>
        device.name === command.device ? { ...device, ports: [...device.ports, port] } : device,
      ),
    };
  }
  const part =
    command.type === 'placeDevice' ? shelf?.devices.find(({ model }) => model === command.model) : undefined;
  if (part === undefined || command.type !== 'placeDevice') return setup;
  const { name, rack, unit } = command;
  const { model, deviceKind, heightUnits, ports, uplink } = part;
  const device: DeviceSetup = {
    name,
    model,
    rack,
    unit,
    deviceKind,
    heightUnits,
    ports,
    uplink,
    switchedOn: false,
  };
  const first = disks.length + 1;
  const newDisks = part.disksMb.map((sizeMb, index) => ({ array: name, number: first + index, sizeMb }));
  return { ...setup, devices: [...devices, device], disks: [...disks, ...newDisks] };
}
