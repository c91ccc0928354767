import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { findModuleOfLevel } from '../../platform/progress/course-order.ts';
import { findTopicOfFinding, loadTopicSlide } from '../../platform/progress/find-topic.ts';
import {
  FINDING_HISTORY_KEY,
  listRecurringFindings,
  parseFindingHistory,
  type RecurringFinding,
} from '../../platform/progress/finding-history.ts';
import { useServices } from '../../platform/services.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { RouteButton } from './study-page.tsx';

const MAX_SHOWN = 3;

/** Shows the mistakes that the trainee has repeated and not yet corrected, with the slide and the lab for each. */
export function RecurringFindings() {
  const { t } = useTranslation('study');
  const { storage } = useServices();
  const load = async () =>
    listRecurringFindings(parseFindingHistory(await storage.read(FINDING_HISTORY_KEY)));
  const findings = (useResolvedValue(load, FINDING_HISTORY_KEY) ?? []).slice(0, MAX_SHOWN);
  if (findings.length === 0) return null;
  return (
    <section className="study-stack" aria-labelledby="recurring-findings">
      <h2 id="recurring-findings">{t('recurring.title')}</h2>
      <p className="app-text">{t('recurring.lead')}</p>
      <ol className="study-stack">
        {findings.map((one) => (
          <RecurringItem key={`${one.run.levelId} ${one.finding.id}`} {...one} />
        ))}
      </ol>
    </section>
  );
}

function RecurringItem({ finding, run: { levelId, language }, count }: RecurringFinding) {
  const { t, i18n } = useTranslation('study');
  const topic = findTopicOfFinding(finding, levelId);
  const slide = useResolvedValue(async () => (topic === null ? null : loadTopicSlide(topic)), topic ?? '');
  const levelTextOf = useLevelTitleLookup();
  return (
    <Card as="li" className="study-objective">
      <p lang={language}>
        <CodeText text={finding.text} />
      </p>
      <p className="study-quiet">{t('recurring.runs', { runs: count })}</p>
      <div className="app-row study-steps">
        {slide && (
          <RouteButton route={slide.route}>
            {t('recurring.slide', { title: selectTranslation(slide.screen.title, i18n.language) })}
          </RouteButton>
        )}
        {findModuleOfLevel(levelId) !== undefined && (
          <RouteButton route={{ screen: 'briefing', levelId }}>
            {t('steps.lab', { title: levelTextOf(levelId).title })}
          </RouteButton>
        )}
      </div>
    </Card>
  );
}
