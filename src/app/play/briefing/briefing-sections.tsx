import { type ReactNode, Suspense } from 'react';
import { useTranslation } from 'react-i18next';
import { describeConstraint } from '#content';
import { translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { getLevelActivity } from '#session';
import { getLocalizedLevelText, splitBriefing } from '../../game/level-text.ts';
import { listPlanSections, type PlanSection } from '../../game/plan-sections.ts';
import { SectionCard } from '../../shell/controls/card.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { useChallengeViews } from '../challenge-views.ts';
import { PlanTableBodies } from './plan-table-bodies.tsx';
import { TimeLimit } from './time-limit.tsx';
import { TopologyDiagram } from './topology.tsx';
import './briefing.css';

interface SectionProps {
  readonly level: CompiledLevel;
  /** Lets the trainee look up glossary terms in place. Exams must not set this. */
  readonly explainsTerms?: boolean;
  /** Shows only the request, without the advice and the objectives. */
  readonly hidesSteps?: boolean;
}

const toParagraphs = (paragraphs: readonly string[]) =>
  paragraphs.map((paragraph) => (
    <p key={paragraph}>
      <GlossaryText text={paragraph} />
    </p>
  ));

/** The briefing text, address plan and scoring note. Shared by the briefing screen and dialog. */
export function BriefingContent(
  props: SectionProps & {
    /** Shows the names and addresses first. During a run, they are the usual reason to open the briefing. */
    readonly isPlanFirst?: boolean;
  },
) {
  const { level } = props;
  const { t, i18n } = useTranslation('briefing');
  const challenge = useChallengeViews();
  const text = getLocalizedLevelText(level, i18n.language);
  const { score, hasDiagnosis } = getLevelActivity(level);
  const constraints = (level.setup.constraints ?? []).map((one) => describeConstraint(one, translate));
  const { request: story, background } = splitBriefing(text);
  const sections = listPlanSections(level, text);
  const plan = sections.length > 0 && <AddressPlanTable sections={sections} />;
  return (
    <div className="briefing-column">
      {props.isPlanFirst === true && plan && (
        <BriefingCard area="plan" title={t('plan')}>
          {plan}
        </BriefingCard>
      )}
      <section className="briefing-text" lang={text?.lang}>
        <GlossaryScope texts={[...story, ...background]} isDisabled={props.explainsTerms !== true}>
          {toParagraphs(story)}
          {props.hidesSteps === true && <TimeLimit level={level} />}
          {background.length > 0 && props.hidesSteps !== true && (
            <details className="briefing-more">
              <summary lang={i18n.language}>{t('background')}</summary>
              {toParagraphs(background)}
            </details>
          )}
        </GlossaryScope>
      </section>
      {constraints.length > 0 && (
        <BriefingCard area="constraints" title={t('constraints')}>
          <ul className="briefing-rules">
            {constraints.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </BriefingCard>
      )}
      {props.isPlanFirst !== true && plan && (
        <details className="briefing-more" data-area="plan" open={props.hidesSteps}>
          <summary>{t('plan')}</summary>
          {plan}
        </details>
      )}
      {score === 'design' ? (
        <BriefingCard area="score" title={t('score')}>
          <Suspense>
            <challenge.Scoring level={level} />
          </Suspense>
        </BriefingCard>
      ) : (
        <details className="briefing-more" data-area="score">
          <summary>{t('score')}</summary>
          <ol className="briefing-rules">
            <li>{t('question.service')}</li>
            <li>{t('question.downtime')}</li>
            <li>{t('question.safety')}</li>
            <li>{t(hasDiagnosis ? 'question.caseJob' : 'question.job')}</li>
          </ol>
          <p>{t('scoreBody')}</p>
        </details>
      )}
    </div>
  );
}

/** The objectives and the target topology. A challenge has requirements instead, which suggest no design. */
export function BriefingTopologyAndObjectives({ level, explainsTerms = false, hidesSteps }: SectionProps) {
  const { t, i18n } = useTranslation('briefing');
  const challenge = useChallengeViews();
  const text = getLocalizedLevelText(level, i18n.language);
  const objectives = level.objectives.map(({ id }) => ({ id, title: text?.objectives[id]?.title ?? id }));
  const texts = [...(text?.briefing ?? []), ...objectives.map(({ title }) => title)];
  if (getLevelActivity(level).layout === 'workbench')
    return (
      <BriefingCard area="objectives" title={t('requirements')}>
        <Suspense>
          <challenge.Requirements level={level} />
        </Suspense>
      </BriefingCard>
    );
  return (
    <>
      {hidesSteps !== true && (
        <BriefingCard area="objectives" title={t('objectives')}>
          <ol className="briefing-objectives" lang={text?.lang}>
            <GlossaryScope texts={texts} isDisabled={!explainsTerms}>
              {objectives.map(({ id, title }) => (
                <li key={id}>
                  <GlossaryText text={title} />
                </li>
              ))}
            </GlossaryScope>
          </ol>
        </BriefingCard>
      )}
      <BriefingCard area="picture" title={t('picture')}>
        <TopologyDiagram level={level} />
      </BriefingCard>
    </>
  );
}

function BriefingCard(props: {
  readonly area: 'picture' | 'plan' | 'objectives' | 'constraints' | 'score';
  readonly title: string;
  readonly children: ReactNode;
}) {
  return (
    <SectionCard className="briefing-card" data-area={props.area} title={props.title}>
      {props.children}
    </SectionCard>
  );
}

/** A table of the level's names and addresses. */
function AddressPlanTable({ sections }: { readonly sections: readonly PlanSection[] }) {
  const { t } = useTranslation('briefing');
  return (
    <table className="briefing-plan">
      <thead>
        <tr>
          <th scope="col">{t('planLabel')}</th>
          <th scope="col">{t('planValue')}</th>
        </tr>
      </thead>
      <PlanTableBodies sections={sections} />
    </table>
  );
}
