import type { ComputerNode } from '#domain';
import { outputResponse } from '../../responses.ts';
import { failWith, line } from '../output.ts';
import { type NetshCommand, submit } from './netsh-arguments.ts';

/** Windows SP2 turns offloading on. A change takes effect at the next restart (K-47). */
const getOffloadingState = ({ servicePack, offloading }: ComputerNode) =>
  offloading ?? (servicePack === 2 ? 'on' : 'notInstalled');

const show: NetshCommand = {
  tags: [],
  run: (_, node) => outputResponse([line(`chimney.${getOffloadingState(node)}`)]),
};

const set: NetshCommand = {
  tags: ['state'],
  complete: () => ['disabled'],
  run: (_, node, { state = '' }) => {
    if (/^disabled?$/.test(state)) return submit([{ type: 'disableOffloading', node: node.name }], true);
    if (!/^enabled?$/.test(state)) return outputResponse([line('netsh.badValues'), line('help.netsh')], 1);
    return getOffloadingState(node) === 'on' ? submit([]) : failWith('chimney.cannotEnable');
  },
};

/** The commands for TCP Chimney offloading, keyed by the words that select them. */
export const offloadingCommands: Readonly<Record<string, NetshCommand>> = {
  'interface ip set chimney': set,
  'interface ip show chimney': show,
  'interface ip show offload': show,
};
