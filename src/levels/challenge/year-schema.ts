import { z } from 'zod';
import {
  changeKinds,
  type ProposalId,
  proposalSpecs,
  QUARTERS,
  type YearFaultKind,
  yearFaultTargets,
} from '#domain';

const proposalIds = Object.keys(proposalSpecs) as ProposalId[];
const faultKinds = Object.keys(yearFaultTargets) as YearFaultKind[];

const hasNoRepeats = (items: readonly string[]): boolean => new Set(items).size === items.length;

/** The schema for the `challenge.year` key of `level.yaml`. */
export const yearSchema = z
  .strictObject({
    targetMinutes: z.int().min(1).describe('The downtime budget for the year, in minutes per user.'),
    quarterlyBudget: z.int().min(0).max(1_000_000).describe('The money that each quarter adds, in dollars.'),
    faults: z
      .array(z.enum(faultKinds))
      .max(faultKinds.length)
      .default([
        'hang',
        'serviceCrash',
        'controllerRestart',
        'memoryFragmented',
        'staleRecord',
        'dataDriveFull',
        'tapeDrive',
      ])
      .describe(
        'The software faults from which the seed draws. One that does not apply to a design is skipped.',
      ),
    proposals: z
      .array(z.enum(proposalIds))
      .refine(hasNoRepeats, 'List each proposal only once.')
      .default(proposalIds.filter((id) => id !== 'requireSsl'))
      .describe("The colleague's proposals from which the seed draws."),
    changes: z
      .array(z.enum(changeKinds))
      .length(QUARTERS)
      .refine(
        (kinds) => kinds.filter((kind) => kind === 'servicePack').length < 2,
        'There is only one service pack.',
      )
      .default(['windowsUpdates', 'newPassword', 'servicePack', 'powerWork'])
      .describe('The announced change of each quarter. The seed determines their order.'),
  })
  .describe('Offers a year in production with any design that can be built.');
