import type { Command, World } from '#domain';
import { exchangePrerequisiteComponents, exchangeServices, rows, serviceStartTypes } from '#domain/selectors';
import { pickFrom } from './pick-from.ts';

const nodeNames = (world: World): readonly string[] => rows(world, 'node').map(({ name }) => name);
const each = (names: readonly string[], make: (name: string) => Command): readonly Command[] =>
  names.map(make);

/** Returns the System Attendant resource names, plus one resource of another type. */
const attendants = (world: World): readonly string[] => [
  ...rows(world, 'resource')
    .filter(({ resourceType }) => resourceType === 'Microsoft Exchange System Attendant')
    .map(({ name }) => name),
  'Cluster Name',
];

type CommandGenerator = (world: World, pick: number) => readonly Command[];

/** Generates commands for Exchange Setup and its prerequisites on every computer. */
export const exchangeCommandGenerators = {
  setServiceStartType: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'setServiceStartType',
      node,
      service: pickFrom(exchangeServices, pick),
      startType: pickFrom(serviceStartTypes, Math.trunc(pick / 2)),
    })),
  prepareForest: (world) => each(nodeNames(world), (node) => ({ type: 'prepareForest', node })),
  prepareDomain: (world) => each(nodeNames(world), (node) => ({ type: 'prepareDomain', node })),
  installServicePack: (world, pick) =>
    each(nodeNames(world), (node) => ({ type: 'installServicePack', node, pack: pick % 2 === 0 ? 1 : 2 })),
  installWindowsComponents: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'installWindowsComponents',
      node,
      components: [pickFrom(exchangePrerequisiteComponents, pick)],
    })),
  installExchange: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'installExchange',
      node,
      components: ['messaging', 'systemManagement'],
      path: 'C:\\Program Files\\Exchsrvr',
      ...(pick % 4 === 0 ? { version: '2000' as const } : {}),
    })),
  removeExchange: (world) => each(nodeNames(world), (node) => ({ type: 'removeExchange', node })),
  recordSetup: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'recordSetup',
      node,
      file: `C:\\answers${pick % 2}.ini`,
      components: ['messaging', 'systemManagement'],
      path: 'C:\\Program Files\\Exchsrvr',
    })),
  removeVirtualServer: (world) =>
    each(attendants(world), (resource) => ({ type: 'removeVirtualServer', resource })),
  upgradeVirtualServer: (world, pick) =>
    each(attendants(world), (resource) => ({
      type: 'upgradeVirtualServer',
      resource,
      ...(pick % 3 === 0 ? { together: [...attendants(world)] } : {}),
    })),
  cancelVirtualServerUpgrade: (world) =>
    each(
      Object.values(world.entities.evs).map(({ name }) => name),
      (server) => ({ type: 'cancelVirtualServerUpgrade', server }),
    ),
  installExchangeServicePack: (world, pick) =>
    each(nodeNames(world), (node) => ({
      type: 'installExchangeServicePack',
      node,
      pack: pick % 2 === 0 ? 1 : 2,
    })),
  cancelExchangeServicePack: (world) =>
    each(nodeNames(world), (node) => ({ type: 'cancelExchangeServicePack', node })),
} as const satisfies Readonly<Record<string, CommandGenerator>>;
