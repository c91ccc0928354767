import { z } from 'zod/mini';
import type { QueuedEvent } from '#kernel';
import { assertDefined } from '../../core/checks.ts';
import type { CommandSpec } from '../../core/command-spec.ts';
import type { FaultKind, FaultTarget } from '../../core/faults.ts';
import { firewallTrafficKinds } from '../../core/network-environment.ts';
import { rejectedResult } from '../../core/reasons.ts';
import type { Tx } from '../../core/tx.ts';
import { faultSpecs, findAffectedObjectName } from '../faults/fault-specs.ts';
import { recordInjectedFault } from '../faults/injected-faults.ts';

/** The command to inject a fault at `target`. Only instructors and scripts can issue it. */
export interface InjectFault {
  readonly type: 'injectFault';
  readonly fault: FaultKind;
  readonly target: FaultTarget;
}

const text = z.string().check(z.minLength(1));

/** The schema for a fault kind and its target, as written in level files. */
export const faultOnTargetSchema = z.strictObject({
  fault: z.enum(Object.keys(faultSpecs) as [FaultKind, ...FaultKind[]]),
  target: z.discriminatedUnion('kind', [
    z.strictObject({ kind: z.literal('node'), node: text }),
    z.strictObject({ kind: z.literal('ownerOfEvs') }),
    z.strictObject({ kind: z.literal('ownerOfGroup'), group: text }),
    z.strictObject({ kind: z.literal('port'), port: text }),
    z.strictObject({ kind: z.literal('device'), device: text }),
    z.strictObject({ kind: z.literal('part'), part: text }),
    z.strictObject({ kind: z.literal('site'), site: text }),
    z.strictObject({ kind: z.literal('disk'), letter: text }),
    z.strictObject({
      kind: z.literal('resource'),
      resource: text,
      seenBy: z.optional(z.enum(['looksAlive', 'isAlive'])),
      takesMs: z.optional(z.int().check(z.nonnegative())),
      node: z.optional(text),
    }),
    z.strictObject({
      kind: z.literal('network'),
      network: text,
      between: z.optional(z.array(z.array(text))),
    }),
    z.strictObject({
      kind: z.literal('evs'),
      evs: text,
      storageGroup: z.optional(text),
      store: z.optional(text),
      writesMb: z.optional(z.int().check(z.positive(), z.lte(10_485_760))),
      takesMs: z.optional(z.int().check(z.nonnegative())),
    }),
    z.strictObject({
      kind: z.literal('cluster'),
      between: z.optional(z.array(z.array(text))),
      blocks: z.optional(z.array(z.enum(firewallTrafficKinds))),
    }),
  ]),
});

/** A queued event that applies an injected fault. */
interface InjectionEvent extends QueuedEvent {
  readonly type: 'INJECT';
  /** The ID that identifies this fault in events and in the ledger. */
  readonly fault: string;
  readonly faultKind: FaultKind;
  readonly hit: string;
  readonly target: FaultTarget;
}

/** Applies an injected fault. Like a planned fault, it is the cause of the events that follow. */
export function applyInjectedFault(tx: Tx, event: QueuedEvent): void {
  const { fault, faultKind, hit, target } = event as InjectionEvent;
  tx.emit('fault.struck', hit, { fault, faultKind, hit }, 'debug');
  faultSpecs[faultKind].inject(tx, hit, target);
}

/**
 * Injects a fault immediately. Instructors and test scenarios use this in place of a level's planned faults.
 */
export const injectFault: CommandSpec<InjectFault> = {
  type: 'injectFault',
  schema: () => faultOnTargetSchema,
  by: ['instructor', 'script'],
  query: (world, { fault, target }) =>
    findAffectedObjectName(world, fault, target) === null
      ? rejectedResult('fault.noTarget', { fault })
      : { ok: true, warnings: [] },
  execute(tx, { fault: faultKind, target }) {
    const { cause, world } = tx;
    const hit = assertDefined(findAffectedObjectName(world, faultKind, target) ?? undefined);
    const injection: InjectionEvent = { type: 'INJECT', fault: faultKind, faultKind, hit, target };
    if (cause.kind === 'command') {
      const fault = `${faultKind}:${cause.seq}`;
      recordInjectedFault(tx, { id: fault, faultKind, target, hit });
      tx.scheduleInjection('faults', { ...injection, fault }, 0, { kind: 'fault', fault });
    } else applyInjectedFault(tx, injection);
  },
};
