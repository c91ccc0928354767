import {
  type ChartStepResult,
  invariant,
  type QueuedEvent,
  startChart,
  stepChart,
  toStatePath,
} from '#kernel';
import type { MachineSpec } from './machine-spec.ts';
import type { Tx } from './tx.ts';

/** The part of a spec that carries out a step. Only events need guard inputs. */
type StepSpec = Omit<MachineSpec, 'facts'>;

/** Resolves a named delay to milliseconds. Null means that the timer never fires. */
function delayOf(tx: Tx, spec: StepSpec, chartId: string, name: string): number | null {
  const override = spec.delays?.[name];
  if (override !== undefined) return override(tx, chartId);
  const value = (tx.world.timing as unknown as Record<string, unknown>)[name];
  invariant(typeof value === 'number', `unknown delay ${name}`);
  return value;
}

function applyStep(tx: Tx, spec: StepSpec, chartId: string, step: ChartStepResult, from: string): void {
  tx.setChart(chartId, step.state);
  for (const effect of step.effects) {
    if (effect.kind === 'cancelTimer') tx.cancel(chartId, effect.timerId);
    else if (effect.kind === 'startTimer') {
      const delay = delayOf(tx, spec, chartId, effect.delayName);
      if (delay !== null) tx.schedule(chartId, { type: effect.eventType }, delay, effect.timerId);
    } else {
      const run = spec.effects[effect.type];
      invariant(run !== undefined, `machine ${step.state.machine} has no effect ${effect.type}`);
      run(tx, chartId, effect.params);
    }
  }
  const to = toStatePath(step.state.value);
  if (from !== to) spec.onChange?.(tx, chartId, from, to);
}

/** Creates a statechart instance in its initial state and runs its entry effects. */
export function spawnStatechart(tx: Tx, chartId: string, spec: StepSpec, input?: unknown): void {
  applyStep(tx, spec, chartId, startChart(spec.machine, input), '');
}

/** Delivers an event to a statechart with the current guard inputs. Unhandled events are ignored. */
export function deliverStatechartEvent(tx: Tx, chartId: string, spec: MachineSpec, event: QueuedEvent): void {
  const chart = tx.world.charts[chartId];
  if (chart === undefined) return;
  const facts = spec.facts(tx.world, chartId);
  const step = stepChart(spec.machine, chart, { ...event, facts } as QueuedEvent);
  if (!step.changed && step.effects.length === 0) return;
  const from = toStatePath(chart.value);
  if (tx.observer !== undefined) {
    const to = toStatePath(step.state.value);
    if (from !== to)
      tx.observer({ at: tx.world.now, chart: chartId, from, to, event: event.type, cause: tx.cause });
  }
  applyStep(tx, spec, chartId, step, from);
}
