import { useTranslation } from 'react-i18next';
import type { CompiledLevel } from '#levels';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';

/** Links to the start of a year in production, if the challenge offers one. A SCORM package does not include it. */
export function YearLink({
  level,
  isSubmitted,
}: {
  readonly level: CompiledLevel;
  readonly isSubmitted?: boolean;
}) {
  const { t } = useTranslation('design-results');
  if (level.yearPlan === undefined || readLmsPackage() !== null) return null;
  return (
    <LinkButton href={hrefOf({ screen: 'year', levelId: level.id })}>
      {t(isSubmitted ? 'intoProduction' : 'yearInProduction')}
    </LinkButton>
  );
}
