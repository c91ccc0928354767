import {
  findNlbHostByName,
  findRuleForTcpPort,
  getHostPortSettings,
  type NlbHost,
  type NlbMode,
  nlbHostActions,
  nlbHostStatus,
  nlbPortActions,
  type World,
} from '#domain';
import type { Program, PromptOutputItem } from '../prompt-types.ts';
import {
  blankLine,
  commandResponse,
  messageLine,
  outputResponse,
  rawLine,
  tableOutput,
} from '../responses.ts';
import { stripQuotes } from '../tokens.ts';

/** Returns the output of `nlb query`, which lists the hosts and their states (B-22, B-28a). */
function queryOutput(world: World, node: string): readonly PromptOutputItem[] {
  const { nlb } = world;
  if (nlb === undefined) return [messageLine('nlb.notInstalled')];
  const rows = nlb.hosts.map((host) => [
    String(host.priority),
    world.entities.node[host.node]?.name ?? '',
    nlbHostStatus(world, nlb, host),
  ]);
  return [
    messageLine('nlb.heading', { nlb: nlb.name, address: nlb.address, node }),
    blankLine,
    tableOutput(
      [
        { header: 'nlb.columnPriority', width: 8, align: 'right' },
        { header: 'nlb.columnHost', width: 15 },
        { header: 'nlb.columnState', width: 12 },
      ],
      rows,
    ),
  ];
}

/** Returns the output of `nlb display`, which lists the cluster settings and port rules (B-13, B-27). */
function displayOutput(world: World, node: string): readonly PromptOutputItem[] {
  const { nlb } = world;
  if (nlb === undefined) return [messageLine('nlb.notInstalled')];
  const rules = nlb.rules.map(({ from, to, protocol, filtering, affinity }) =>
    rawLine(`${from}-${to}  ${protocol}  ${filtering}${filtering === 'multiple' ? `  ${affinity}` : ''}`),
  );
  return [
    messageLine('nlb.heading', { nlb: nlb.name, address: nlb.address, node }),
    rawLine(nlb.mode),
    blankLine,
    ...rules,
  ];
}

/** The cluster MAC address prefix for each operation mode (B-18). */
const macPrefix = { unicast: '02-bf', multicast: '03-bf', igmp: '01-00-5e-7f' } as const;

/** Lists the MAC addresses derived from a cluster IP address (B-18, B-27). */
function macAddressOutput(address: string): readonly PromptOutputItem[] {
  const bytes = address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'));
  const row = (mode: NlbMode): readonly string[] => {
    const own = mode === 'igmp' ? bytes.slice(2) : bytes;
    return [mode, [macPrefix[mode], ...own].join('-')];
  };
  return [
    tableOutput(
      [
        { header: 'nlb.columnMode', width: 12 },
        { header: 'nlb.columnAddress', width: 17 },
      ],
      [row('unicast'), row('multicast'), row('igmp')],
    ),
  ];
}

/** Reports this host's state for the port rule that covers `port` (B-27). */
function queryPortOutput(world: World, host: NlbHost, port: number): readonly PromptOutputItem[] {
  const rule = world.nlb === undefined ? undefined : findRuleForTcpPort(world.nlb, port);
  if (rule === undefined) return [messageLine('nlb.noRule', { port })];
  const { closed } = getHostPortSettings(host, rule);
  const isDisabled = rule.filtering === 'disabled' || closed === 'disabled';
  const state = isDisabled ? 'disabled' : (closed ?? 'enabled');
  return [messageLine(`nlb.port.${state}`, { from: rule.from, to: rule.to })];
}

function isAddress(word: string): boolean {
  return /^(\d{1,3}\.){3}\d{1,3}$/.test(word) && word.split('.').every((part) => Number(part) <= 255);
}

/** Parses a port number or `all`. Returns null for anything else. */
function parsePort(word: string): number | 'all' | null {
  if (word === 'all') return 'all';
  return /^\d{1,5}$/.test(word) && Number(word) <= 65_535 ? Number(word) : null;
}

/** Simulates `nlb` (formerly `wlbs`), which queries and controls the local NLB host (B-22 to B-27). */
export const nlb: Program = ({ world, at, words }) => {
  const [verb = '', word = '', ...more] = words.map((one) => stripQuotes(one).toLowerCase());
  const usage = [messageLine('help.nlb')];
  if (verb === '' || /^[/-](\?|help)$/.test(verb)) return outputResponse(usage);
  const host = findNlbHostByName(world, at.node);
  if (more.length > 0) return outputResponse(usage, 87);
  if (verb === 'ip2mac' && isAddress(word)) return outputResponse(macAddressOutput(word));
  if (host === undefined) return outputResponse([messageLine('nlb.notInstalled')], 1060);
  const portAction = nlbPortActions.find((one) => one === verb);
  const port = parsePort(word);
  if (portAction !== undefined && port !== null)
    return commandResponse({
      commands: [{ type: 'controlNlbPort', node: at.node, action: portAction, port }],
      getOutput: () => [messageLine(`nlb.did.${portAction}`)],
    });
  if (verb === 'queryport' && typeof port === 'number')
    return outputResponse(queryPortOutput(world, host, port));
  if (word !== '') return outputResponse(usage, 87);
  if (verb === 'query') return outputResponse(queryOutput(world, at.node));
  if (verb === 'display' || verb === 'params') return outputResponse(displayOutput(world, at.node));
  if (verb === 'reload') return outputResponse([messageLine('nlb.reloaded')]);
  const action = nlbHostActions.find((one) => one === verb);
  if (action === undefined) return outputResponse(usage, 87);
  return commandResponse({
    commands: [{ type: 'controlNlbHost', node: at.node, action }],
    getOutput: () => [messageLine(`nlb.did.${action}`)],
  });
};
