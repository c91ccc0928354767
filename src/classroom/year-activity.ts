import { z } from 'zod/mini';
import { readonlyObject } from '#schema';

/** The design of a year in which each trainee operates the design that they submitted in the same course. */
export const OWN_DESIGN = 'own';

/** The design of a year for which the instructor has not chosen one. */
export const DEFAULT_DESIGN = 'solution';

/** The settings of a lab that is a year in production. */
export const yearSettingsSchema = readonlyObject({
  challengeId: z.string(),
  /** The ID of a reference design, or `OWN_DESIGN`. */
  design: z.string(),
  /** Present if all trainees play this seed instead of their seat's, so that they get the same events. */
  seed: z.exactOptional(z.number()),
});
export type YearSettings = z.infer<typeof yearSettingsSchema>;

export const hasOwnDesigns = ({ year }: { readonly year?: YearSettings }): boolean =>
  year?.design === OWN_DESIGN;
