import { useMemo } from 'react';
import type { DowntimeCauseRow, ScoreReport } from '#domain';
import { listRequiredDismounts, type Session } from '#session';

/** Returns the rows of downtime that began with a dismount which the recovery required. */
export function useRequiredDowntime(session: Session, { causes }: ScoreReport): readonly DowntimeCauseRow[] {
  return useMemo(() => {
    const own = causes.filter(({ kind }) => kind === 'ownAction');
    const dismounts = own.length === 0 ? [] : listRequiredDismounts(session);
    return own.filter(
      ({ cause }) => cause.kind === 'command' && dismounts.some(({ seq }) => seq === cause.seq),
    );
  }, [session, causes]);
}
