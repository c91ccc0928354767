import { faultTargetName } from '#content';
import type { Command, CommandOf, CommandType, PortId, World } from '#domain';
import { findTechnicianCallOption } from '#domain/selectors';
import { t, translate } from '#i18n';
import { formatPortName } from '#report';
import { withoutColon } from './console-summary.ts';

/** A control's label, and the value to give it. */
export interface LabeledValue {
  readonly label: string;
  readonly value: string;
}

/** A boolean is the state of a check box or option button. An entry without a value is left out. */
type Entry = readonly [label: string, value: string | number | boolean | undefined];
type EntryLister<T extends CommandType> = (command: CommandOf<T>, world: World) => readonly Entry[];

const toSeconds = (durationMs: number | undefined) => durationMs && durationMs / 1000;

const listResourceEntries: EntryLister<'setResourceProperties'> = (command) => {
  const { parameters = {}, restartAction } = command;
  const fields = ['address', 'mask', 'network', 'enableNetbios', 'requireDns', 'requireKerberos'] as const;
  const restarts = restartAction && restartAction !== 'doNotRestart';
  return [
    [t('consoles-cluadmin:field.networkName'), parameters.networkName],
    ...fields.map((key): Entry => [t(`consoles-cluadmin:field.${key}`), parameters[key]]),
    [t(`consoles-cluadmin:properties.${restarts ? 'restart' : 'doNotRestart'}`), restartAction && true],
    [
      t('consoles-cluadmin:properties.affectGroup'),
      restarts ? restartAction === 'restartAffectGroup' : undefined,
    ],
    [t('consoles-cluadmin:field.threshold'), command.restartThreshold],
    [t('consoles-cluadmin:field.period'), toSeconds(command.restartPeriodMs)],
    [t('consoles-cluadmin:properties.looksAlive'), command.looksAliveMs],
    [t('consoles-cluadmin:properties.isAlive'), command.isAliveMs],
    [t('consoles-cluadmin:properties.pendingTimeout'), toSeconds(command.pendingTimeoutMs)],
  ];
};

const listRuleEntries = ({ rules }: Pick<CommandOf<'setNlbPortRules'>, 'rules'>): readonly Entry[] =>
  rules.map(({ from, to, protocol, filtering, affinity }) => [
    t('coach:summary.ports', { from, to }),
    [
      t(`consoles-nlb:protocol.${protocol}`),
      t(`consoles-nlb:filtering.${filtering}`),
      ...(filtering === 'multiple'
        ? [`${t('consoles-nlb:rules.affinity')}: ${t(`consoles-nlb:affinity.${affinity}`)}`]
        : []),
    ].join(', '),
  ]);

const listCallEntries: EntryLister<'callTechnician'> = (command, world) => {
  const { fault, target } = findTechnicianCallOption(world, command) ?? command;
  const name = faultTargetName(target, (port) => formatPortName(world, port as PortId));
  return [
    [t('room:call.what'), translate(`room:call.kind.${fault}`, {})],
    [t('room:call.where'), name ?? t('room:call.everywhere')],
  ];
};

const listMoveEntries: EntryLister<'moveMailboxes'> = ({ mailboxes, toServer, toStore, skipCorrupt }) => [
  [t('consoles-esm:move.selected'), mailboxes],
  [t('consoles-esm:move.server'), toServer],
  [t('consoles-esm:move.store'), toStore],
  [t('consoles-esm:move.skip'), skipCorrupt ? true : undefined],
  [t('consoles-esm:move.maximum'), skipCorrupt || undefined],
];

const listers: { readonly [T in CommandType]?: EntryLister<T> } = {
  setResourceProperties: listResourceEntries,
  setGroupProperties: ({ failoverThreshold, failoverPeriodHours, failback }) => [
    [t('consoles-cluadmin:field.threshold'), failoverThreshold],
    [t('consoles-cluadmin:field.period'), failoverPeriodHours],
    [t('consoles-cluadmin:properties.from'), failback?.kind === 'window' ? failback.from : undefined],
    [t('consoles-cluadmin:properties.to'), failback?.kind === 'window' ? failback.to : undefined],
  ],
  setQuorum: ({ resource, maxLogSizeKb }) => [
    [t('consoles-cluadmin:field.quorumResource'), resource],
    [t('consoles-cluadmin:field.resetLog'), maxLogSizeKb],
  ],
  replaceDiskResource: ({ resource, by }) => [
    [t('consoles-cluadmin:recovery.field.resource'), resource],
    [t('consoles-cluadmin:recovery.field.by'), by],
  ],
  configureConnection: ({ address, mask, gateway, dns: [preferred = '', alternate = ''] }) => [
    [t('consoles-windows:network.tcpip.fixed'), true],
    ...Object.entries({ address, mask, gateway, preferred, alternate }).map(
      ([key, value]): Entry => [translate(`consoles-windows:network.tcpip.${key}`, {}), value],
    ),
  ],
  setUserProperties: (command) => [
    [t('consoles-windows:users.properties.locked'), command.locked],
    [t('consoles-windows:users.wizard.mustChange'), command.mustChangePassword],
    [t('consoles-windows:users.wizard.neverExpires'), command.passwordNeverExpires],
    [t('consoles-windows:users.properties.disabled'), command.disabled],
  ],
  setServicePassword: ({ password }) => [
    [t('consoles-services:properties.password'), password],
    [t('consoles-services:properties.confirmation'), password],
  ],
  setStorageGroupPaths: ({ logPath, systemPath }) => [
    [t('consoles-esm:group.logPath'), logPath],
    [t('consoles-esm:group.systemPath'), systemPath],
  ],
  moveMailboxes: listMoveEntries,
  createNlbCluster: listRuleEntries,
  setNlbPortRules: listRuleEntries,
  setZones: ({ device, zones }, { entities }) =>
    zones.map(({ name, ports }) => [
      name,
      ports.map((port) => entities.port[`${device}/${port}`]?.label ?? port).join(', '),
    ]),
  callTechnician: listCallEntries,
};

function formatValue(value: string | number | boolean): string {
  if (typeof value === 'boolean') return t(value ? 'coach:summary.selected' : 'coach:summary.cleared');
  return String(value) || t('coach:summary.blank');
}

/** Lists the values to enter in the dialog box to which a task's directions lead. */
export function listTaskValues(world: World, command: Command): readonly LabeledValue[] {
  const list = listers[command.type] as EntryLister<CommandType> | undefined;
  return (list?.(command, world) ?? []).flatMap(([label, value]) =>
    value === undefined ? [] : { label: withoutColon(label), value: formatValue(value) },
  );
}
