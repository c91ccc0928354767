import { describe, expect, it } from 'vitest';
import { type AnyStateMachine, assign, createMachine, raise, setup } from 'xstate';
import { startChart } from '#kernel';
import { machineSpecs } from '../../src/domain/engine/machine-specs.ts';
import { eventDomains } from './event-domains.ts';
import { exploreMachine } from './explore-machine.ts';

describe('engine state machines', () => {
  it('each have an entry in eventDomains', () => {
    expect(Object.keys(eventDomains).sort()).toEqual(Object.keys(machineSpecs).sort());
  });

  it.each(Object.entries(machineSpecs))(
    '%s reaches every state and transition, matches XState and keeps a plain JSON context',
    (name, spec) => {
      const domain = eventDomains[name];
      if (domain === undefined) throw new Error(`event-domains.ts has no entry for ${name}`);
      const { states, steps, actions, ...problems } = exploreMachine(spec.machine, domain);
      expect(problems).toEqual({ unreachedLeaves: [], unreachedTransitions: [], faults: [] });
      expect(actions).toEqual(Object.keys(spec.effects).sort());
      expect(steps).toBeGreaterThanOrEqual(states);
    },
  );
});

describe('compiled transition table', () => {
  const machineSetup = setup({
    types: {
      context: {} as { readonly steps: number; readonly last: string },
      events: {} as { type: 'GO' | 'BACK' | 'STAY' | 'AGAIN' | 'INTO' | 'RESET'; facts: { live: boolean } },
      input: {} as number | undefined,
    },
    actions: {
      tell(_, _params: { steps: number }) {},
      left() {},
      entered() {},
      count: assign(({ context }, by: number) => ({ steps: (context.steps + by) % 3 })),
    },
    guards: { live: ({ event }, wanted: boolean) => event.facts.live === wanted },
    delays: { longMs: 0, shortMs: 0 },
  });
  const steps = ({ context }: { context: { steps: number } }) => ({ steps: context.steps });
  const tell = { type: 'tell', params: steps } as const;
  const nested = machineSetup.createMachine({
    id: 'nested',
    context: ({ input }) => ({ steps: input ?? 0, last: '' }),
    entry: 'entered',
    exit: 'left',
    initial: 'outer',
    on: {
      RESET: { target: '.outer', reenter: true, actions: tell },
      STAY: { actions: { type: 'count', params: 1 } },
    },
    states: {
      outer: {
        entry: [tell, { type: 'count', params: 1 }, tell],
        exit: ['left', { type: 'count', params: 2 }, tell],
        after: { longMs: { target: 'other', actions: assign({ last: 'long' }) } },
        on: { AGAIN: { target: 'outer', reenter: true }, INTO: '.second', BACK: 'outer', STAY: {} },
        initial: 'first',
        states: {
          first: { exit: 'left', on: { GO: [{ guard: { type: 'live', params: true }, target: 'second' }] } },
          second: {
            entry: 'entered',
            after: { shortMs: [{ guard: { type: 'live', params: false }, target: '#nested.other' }] },
            on: { GO: '#nested.other', AGAIN: { target: 'second', reenter: true }, BACK: '#nested.outer' },
          },
        },
      },
      other: {
        entry: 'entered',
        on: { GO: 'passing', BACK: '#nested.outer.second', AGAIN: 'other' },
      },
      passing: {
        entry: tell,
        always: [{ guard: ({ context }) => context.steps === 0, target: 'other', actions: tell }, 'outer'],
      },
    },
  });

  it('matches XState when entering and exiting nested states', () => {
    const domain = { facts: { live: [true, false] }, inputs: [undefined, 2] };
    const found = exploreMachine(nested as AnyStateMachine, domain);
    expect(found).toMatchObject({ unreachedLeaves: [], unreachedTransitions: [], faults: [] });
    expect(found.actions).toEqual(['entered', 'left', 'tell']);
  });

  it.each<[string, AnyStateMachine, string]>([
    ['parallel states', untypedMachine({ type: 'parallel', states: { a: {}, b: {} } }), 'of a kind'],
    ['a final state', untypedMachine({ initial: 'a', states: { a: { type: 'final' } } }), 'of a kind'],
    ['an actor', untypedMachine({ invoke: { src: 'other' } }), 'of a kind'],
    ['a wildcard event', untypedMachine({ on: { '*': { actions: 'a' } } }), 'by the pattern *'],
    ['a raised event', untypedMachine({ entry: raise({ type: 'GO' }) }), 'uses xstate.raise'],
    ['an undeclared delay', untypedMachine({ after: { soonMs: {} } }), 'does not declare soonMs'],
    ['an unimplemented guard', untypedMachine({ on: { GO: { guard: 'none' } } }), 'no plain guard none'],
  ])('rejects a machine with %s', (_what, machine, message) => {
    expect(() => startChart(machine)).toThrow(message);
  });
});

function untypedMachine(config: Parameters<typeof createMachine>[0]): AnyStateMachine {
  return createMachine(config);
}

describe('exploreMachine', () => {
  const domain = { facts: { live: [true, false] } };
  const machineSetup = setup({
    types: {
      context: {} as Record<string, unknown>,
      events: {} as { type: string; facts: { live: boolean } },
    },
    actions: { beep() {} },
    delays: { someMs: 0 },
    guards: {
      live: ({ event }) => event.facts.live,
      never: () => false,
      fussy: () => {
        throw new Error('fussy');
      },
    },
  });
  const explore = (config: Parameters<typeof machineSetup.createMachine>[0]) =>
    exploreMachine(machineSetup.createMachine(config) as AnyStateMachine, domain);

  it('reports unreachable states', () => {
    const found = explore({
      initial: 'off',
      states: {
        off: { on: { SETTLE: { guard: 'live', target: 'on' } } },
        on: { initial: 'a', states: { a: { on: { SETTLE: '#x' } }, b: {} } },
        lost: { id: 'x' },
        stray: { on: { SETTLE: 'off' } },
      },
    });
    expect(found.unreachedLeaves).toEqual(['on.b', 'stray']);
    expect(found.unreachedTransitions).toEqual(['stray on SETTLE #1']);
    expect(found.faults).toEqual([]);
  });

  it('reports transitions that are shadowed or whose guard never passes', () => {
    const found = explore({
      initial: 'new',
      on: { STOP: '.off' },
      states: {
        new: { always: [{ guard: 'never', target: 'off' }, { target: 'off' }] },
        off: { on: { SETTLE: [{ target: 'on' }, { guard: 'live', target: 'on' }], STOP: {} } },
        on: { after: { someMs: [{ guard: 'never', target: 'off' }] }, on: { STOP: [{ actions: 'beep' }] } },
      },
    });
    expect(found.unreachedLeaves).toEqual([]);
    expect(found.actions).toEqual(['beep']);
    expect(found.unreachedTransitions).toEqual([
      '(root) on STOP #1',
      'new always #1',
      'off on SETTLE #2',
      'on after someMs #1',
    ]);
  });

  it('reports a context that is not plain JSON', () => {
    const context = (value: unknown) =>
      explore({ context: { value }, initial: 'off', states: { off: { on: { SETTLE: 'off' } } } }).faults;
    for (const value of [1, null, 'x', [{ a: [true] }]]) expect(context(value)).toEqual([]);
    for (const value of [undefined, Number.NaN, () => 1, new Date(0), [new Map()]])
      expect(context(value)).toHaveLength(1);
    const grown = explore({
      context: {},
      initial: 'off',
      states: { off: { on: { SETTLE: { actions: assign({ at: () => new Set([1]) }) } } } },
    });
    expect(grown.faults).toEqual(['context in "off" is not plain JSON: at']);
  });

  it('propagates errors thrown by the machine', () => {
    expect(() =>
      explore({ initial: 'off', states: { off: { on: { SETTLE: { guard: 'fussy', target: 'off' } } } } }),
    ).toThrow('fussy');
  });
});
