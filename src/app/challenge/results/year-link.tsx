import { useTranslation } from 'react-i18next';
import type { Design } from '#domain';
import type { CompiledLevel } from '#levels';
import { readLmsPackage } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { storeSubmittedDesign } from './submitted-designs.ts';

/** Whether a challenge offers a year in production. A SCORM package does not include it. */
export const offersYear = (level: CompiledLevel): boolean =>
  level.yearPlan !== undefined && readLmsPackage() === null;

/** Links to the start of a year in production, if the challenge offers one. */
export function YearLink(props: {
  readonly level: CompiledLevel;
  readonly design?: Design;
  readonly kind?: 'primary' | undefined;
}) {
  const { level, design, kind } = props;
  const { t } = useTranslation('design-results');
  const { storage } = useServices();
  if (!offersYear(level)) return null;
  // The design of an imported run was not submitted in this browser.
  const remember = () => design && void storeSubmittedDesign(storage, level, design);
  return (
    <LinkButton kind={kind} href={hrefOf({ screen: 'year', levelId: level.id })} onClick={remember}>
      {t(design === undefined ? 'yearInProduction' : 'intoProduction')}
    </LinkButton>
  );
}
