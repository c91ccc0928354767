import { z } from 'zod/mini';
import { assertDefined, type CheckResult, rejectIf, runChecks } from '../core/checks.ts';
import type { CommandSpec } from '../core/command-spec.ts';
import type { World } from '../core/world.ts';
import { causeKinds, type Diagnosis } from '../run/incident/incident.ts';
import { delegateChange } from './delegate-change.ts';
import { type YearMark, yearMarks } from './event-kinds.ts';
import { listYearIncidents, needsDiagnosis } from './incident-status.ts';
import { answerProposal } from './proposals.ts';
import { cancelContract, closeReview } from './quarters.ts';
import { rollBackChange } from './request-work.ts';
import { changeStock, countInStock, findOffer, serviceFees, spend } from './spending.ts';
import { awardDowntimeMedal } from './year-scores.ts';
import { getYear, updateYear, withItemChanged } from './year-state.ts';

const identifier = () => z.string().check(z.minLength(1), z.maxLength(100));

const checkIsYear = ({ year }: World): CheckResult => rejectIf(year === undefined, 'year.notAYear');

const checkInReview = (world: World): CheckResult =>
  checkIsYear(world) ?? rejectIf(!getYear(world).isInReview, 'year.notInReview');

const checkOffer = (world: World, item: string): CheckResult =>
  checkInReview(world) ?? rejectIf(findOffer(world, item) === undefined, 'part.unknown');

const getOffer = (world: World, item: string) => assertDefined(findOffer(world, item));

/** Closes the review. */
const startQuarter: CommandSpec<{ readonly type: 'startQuarter' }> = {
  type: 'startQuarter',
  schema: () => z.strictObject({}),
  query: (world) => runChecks([() => checkInReview(world)]),
  execute: closeReview,
};

/** Allows pausing during an outage and undo for the rest of the year. */
const relaxYear: CommandSpec<{ readonly type: 'relaxYear' }> = {
  type: 'relaxYear',
  schema: () => z.strictObject({}),
  query: (world) => runChecks([() => checkIsYear(world)]),
  execute: (tx) => updateYear(tx, () => ({ isRelaxed: true })),
};

/** Records that the trainee could know the year's events in advance. */
const markYear: CommandSpec<{ readonly type: 'markYear'; readonly mark: YearMark }> = {
  type: 'markYear',
  schema: () => z.strictObject({ mark: z.enum(yearMarks) }),
  query: (world) => runChecks([() => checkIsYear(world)]),
  execute: (tx, { mark }) => updateYear(tx, ({ marks = [] }) => ({ marks: [...new Set([...marks, mark])] })),
};

/** Ends a year whose downtime already rules out a medal. */
const endYear: CommandSpec<{ readonly type: 'endYear' }> = {
  type: 'endYear',
  schema: () => z.strictObject({}),
  query: (world) =>
    runChecks([
      () => checkIsYear(world),
      () => rejectIf(awardDowntimeMedal(world) !== 'none', 'year.notLost'),
    ]),
  execute(tx) {
    updateYear(tx, () => ({ isEndedEarly: true }));
    cancelContract(tx);
  },
};

/** Buys one item, which arrives on the spares cart or the parts shelf immediately. */
const buyItem: CommandSpec<{ readonly type: 'buyItem'; readonly item: string }> = {
  type: 'buyItem',
  schema: () => z.strictObject({ item: identifier() }),
  query: (world, { item }) =>
    runChecks([
      () => checkOffer(world, item),
      () => rejectIf(getOffer(world, item).price > getYear(world).money, 'year.noMoney'),
    ]),
  execute(tx, { item }) {
    const offer = getOffer(tx.world, item);
    spend(tx, offer.price);
    changeStock(tx, offer, 1);
    updateYear(tx, ({ purchases }) => ({ purchases: [...purchases, item] }));
  },
};

/** Returns an unused item that was bought at this review, for its full price. */
const returnItem: CommandSpec<{ readonly type: 'returnItem'; readonly item: string }> = {
  type: 'returnItem',
  schema: () => z.strictObject({ item: identifier() }),
  query: (world, { item }) =>
    runChecks([
      () => checkOffer(world, item),
      () =>
        rejectIf(
          !getYear(world).purchases.includes(item) || countInStock(world, getOffer(world, item)) === 0,
          'year.notReturnable',
        ),
    ]),
  execute(tx, { item }) {
    const offer = getOffer(tx.world, item);
    spend(tx, -offer.price);
    changeStock(tx, offer, -1);
    updateYear(tx, ({ purchases }) => ({ purchases: purchases.toSpliced(purchases.indexOf(item), 1) }));
  },
};

interface DiagnoseIncident extends Diagnosis {
  readonly type: 'diagnoseIncident';
  readonly incident: string;
}

const diagnoseIncident: CommandSpec<DiagnoseIncident> = {
  type: 'diagnoseIncident',
  schema: () =>
    z.strictObject({ incident: identifier(), component: identifier(), cause: z.enum(causeKinds) }),
  query: (world, { incident }) =>
    runChecks([
      () => checkIsYear(world),
      () =>
        rejectIf(
          !listYearIncidents(world).some((one) => one.id === incident && needsDiagnosis(one)),
          'year.noDiagnosisDue',
        ),
    ]),
  execute: (tx, { incident, component, cause }) =>
    updateYear(tx, ({ incidents }) => ({
      incidents: withItemChanged(incidents, incident, { diagnosis: { component, cause } }),
    })),
};

/** Pays a consultant to name every fault that is present. The fee is due even if there is none. */
const callConsultant: CommandSpec<{ readonly type: 'callConsultant' }> = {
  type: 'callConsultant',
  schema: () => z.strictObject({}),
  query: (world) => runChecks([() => checkIsYear(world)]),
  execute(tx) {
    const open = listYearIncidents(tx.world).flatMap(({ id, isOpen }) => (isOpen ? id : []));
    spend(tx, serviceFees.consultant);
    updateYear(tx, ({ incidents }) => ({
      incidents: incidents.map((one) => (open.includes(one.id) ? { ...one, isExplained: true } : one)),
    }));
  },
};

export const yearCommands = {
  startQuarter,
  relaxYear,
  markYear,
  endYear,
  delegateChange,
  buyItem,
  returnItem,
  answerProposal,
  rollBackChange,
  diagnoseIncident,
  callConsultant,
};
