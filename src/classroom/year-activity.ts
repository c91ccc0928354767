/** The design of a year in which each trainee operates the design that they submitted in the same course. */
export const OWN_DESIGN = 'own';

/** The design of a year for which the instructor has not chosen one. */
export const DEFAULT_DESIGN = 'solution';

/** The settings of a lab that is a year in production. */
export interface YearSettings {
  readonly challengeId: string;
  /** The ID of a reference design, or `OWN_DESIGN`. */
  readonly design: string;
  /** Present if all trainees play this seed instead of their seat's, so that they get the same events. */
  readonly seed?: number;
}

export const hasOwnDesigns = ({ year }: { readonly year?: YearSettings }): boolean =>
  year?.design === OWN_DESIGN;
