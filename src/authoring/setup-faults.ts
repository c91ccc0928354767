import type { Command, FaultKind } from '#domain';
import type { LevelFileInput } from '#levels';
import type { LevelEdit } from './hardware-edits.ts';

/** A fault in a level's own setup steps, in the form in which `initialFaultRepaired` names it. */
export interface SetupFault {
  readonly faultKind: FaultKind;
  readonly target: string;
  /** The edits that make the condition apply. It counts an unplugged cable only if a step injects it as a fault. */
  readonly edits: readonly LevelEdit[];
}

/** Lists the cables that the setup steps leave unplugged, and the faults that they inject on a named object. */
export function listSetupFaults({ past }: Pick<LevelFileInput, 'past'>): readonly SetupFault[] {
  const commands = (past?.steps ?? []).map((step) => step.do as Command | undefined);
  return commands.flatMap((command, index): readonly SetupFault[] => {
    if (command?.type === 'injectFault') {
      const { kind, ...fields } = command.target;
      const name: unknown = Reflect.get(fields, kind === 'disk' ? 'letter' : kind);
      return typeof name === 'string' ? [{ faultKind: command.fault, target: name, edits: [] }] : [];
    }
    if (command?.type !== 'disconnectCable') return [];
    const { port } = command;
    const isReconnected = commands
      .slice(index)
      .some((later) => later?.type === 'connectCable' && [later.from, later.to].includes(port));
    const value = { type: 'injectFault', fault: 'cable', target: { kind: 'port', port } };
    const edits = [{ path: ['past', 'steps', index, 'do'], value }];
    return isReconnected ? [] : [{ faultKind: 'cable', target: port, edits }];
  });
}
