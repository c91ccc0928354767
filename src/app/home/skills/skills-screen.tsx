import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { levelsInTeachingOrder } from '../../platform/progress/course-order.ts';
import { parseReviewSchedule, type ReviewSchedule } from '../../platform/progress/review-schedule.ts';
import {
  listSkillProgress,
  recommendLevelForToday,
  type SkillProgress,
} from '../../platform/progress/skills.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { type CrossTabStore, openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import './skills.css';

/** Shows progress by skill, the reviews that are due, and today's recommended level. */
export function SkillsScreen() {
  const { storage } = useServices();
  const practice = useResolvedValue(
    () => openCrossTabStore(storage, 'practice', parseReviewSchedule),
    'practice',
  );
  return practice === null ? <LoadingScreen /> : <Skills store={practice} />;
}

function Skills({ store }: { readonly store: CrossTabStore<ReviewSchedule> }) {
  const { t } = useTranslation('practice');
  const progress = useStore(useServices().progress);
  const practice = useStore(store);
  const now = useMemo(() => new Date(), []);
  const textsOf = useLevelTitleLookup();
  const today = recommendLevelForToday(levelsInTeachingOrder, progress, practice, now);
  return (
    <div className="app-screen">
      <main className="app-page" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t('skills.title')}</h1>
        </header>
        <p className="app-text">{t('skills.lead')}</p>
        <div className="app-row skills-today">
          {today !== null && (
            <LinkButton kind="primary" href={hrefOf({ screen: 'briefing', levelId: today })}>
              {t('skills.today', { level: textsOf(today).title })}
            </LinkButton>
          )}
        </div>
        <ul className="skills">
          {listSkillProgress(levelsInTeachingOrder, progress, practice, now).map((standing) => (
            <SkillRow key={standing.skill} progress={standing} nameOf={(id) => textsOf(id).title} />
          ))}
        </ul>
      </main>
    </div>
  );
}

function SkillRow(props: { readonly progress: SkillProgress; readonly nameOf: (levelId: string) => string }) {
  const { t } = useTranslation(['practice', 'app']);
  const { skill, won, levels, reported, diagnosed, due, next } = props.progress;
  const name = t(`app:course.skill.${skill}`);
  return (
    <Card as="li" className="skills-row">
      <div>
        <strong id={`skill-${skill}`}>{name}</strong>
        <meter aria-labelledby={`skill-${skill}`} min={0} max={levels} value={won} />
        <p>
          {t('practice:skills.won', { won, levels })}
          {reported > 0 && ` · ${t('practice:skills.diagnosed', { diagnosed, reported })}`}
          {due.length > 0 && ` · ${t('practice:skills.due', { count: due.length })}`}
        </p>
      </div>
      <LinkButton href={hrefOf({ screen: 'briefing', levelId: next })}>{props.nameOf(next)}</LinkButton>
    </Card>
  );
}
