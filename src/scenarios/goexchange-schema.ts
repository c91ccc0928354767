import { z } from 'zod';
import { maintenanceScriptIds, repeatIntervals } from '#domain';
import { timeOfDayPattern } from '#levels';

const name = z.string().min(1);
const clock = z.string().regex(timeOfDayPattern, 'timeOfDay');
const software = { node: name, software: z.enum(['goexchange', 'filterDriver']) };
const job = { node: name, job: name.optional() };

/** The steps that install and uninstall software, and operate GOexchange. */
export const goExchangeStepFields = {
  install: z
    .strictObject({ ...software, evs: name.optional(), mailboxes: z.number().int().min(0).optional() })
    .optional(),
  uninstall: z.strictObject(software).optional(),
  goexchange: z
    .discriminatedUnion('do', [
      z.strictObject({
        do: z.literal('createJob'),
        ...job,
        script: z.enum(maintenanceScriptIds).optional(),
        storageGroup: name.optional(),
        store: name.optional(),
      }),
      z.strictObject({
        do: z.literal('plan'),
        ...job,
        clock,
        every: z.enum(repeatIntervals).optional(),
        endsAt: clock.optional(),
      }),
      z.strictObject({ do: z.literal('run'), ...job }),
      z.strictObject({ do: z.literal('stop'), ...job }),
    ])
    .optional(),
};

/** The `expect` fields for a GOexchange maintenance run. */
export const goExchangeExpectationFields = {
  goexchange: z.strictObject({ node: name, run: z.number().int().min(1).optional() }).optional(),
  result: z.enum(['Running', 'Completed', 'EvsNotHere', 'NoRoom', 'NoLicence', 'BrokenOff']).optional(),
};
