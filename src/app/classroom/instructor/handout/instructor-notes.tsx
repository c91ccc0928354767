import { useTranslation } from 'react-i18next';
import type { HandoutLevel } from '#api';
import type { LevelText } from '#levels';
import { getLevelActivity } from '#session';
import { SheetSection, StepList } from '../../../play/print/sheet-section.tsx';
import { CodeText } from '../../../shell/code-text.tsx';
import { ReferenceDesigns } from './challenge-brief.tsx';
import {
  type CommonMistake,
  describeStep,
  listCommonMistakes,
  type MistakeNotes,
} from './common-mistakes.ts';
import { listCauseGroups, listDiscussionQuestions, listSolutionSteps } from './teaching-notes.ts';
import { findWrittenNotes, type WrittenNotes } from './written-notes.ts';

interface Props {
  readonly level: HandoutLevel;
  readonly text: LevelText;
}

/** The sections that only the instructor's copy of a handout contains. */
export function InstructorNotes({ level, text, derived }: Props & Pick<MistakeNotes, 'derived'>) {
  const { t } = useTranslation('handout');
  const notes = findWrittenNotes(level.id);
  const mistakes = listCommonMistakes(level, text, { written: notes?.mistakes, derived });
  // A year has no objectives, solution or faulty runs.
  const isScripted = !getLevelActivity(level).isGenerated;
  return (
    <>
      {notes && (
        <SheetSection title={t('background')}>
          <p>
            <CodeText text={notes.background} />
          </p>
        </SheetSection>
      )}
      {isScripted && (
        <>
          <Solution level={level} text={text} />
          <Causes level={level} text={text} />
          <Mistakes level={level} text={text} mistakes={mistakes} />
        </>
      )}
      {notes && <LikelyQuestions questions={notes.questions} />}
      {isScripted && <Discussion level={level} text={text} mistakes={mistakes} />}
    </>
  );
}

function LikelyQuestions({ questions }: Pick<WrittenNotes, 'questions'>) {
  const { t } = useTranslation('handout');
  const items = questions.map(({ question, answer }) => (
    <div key={question}>
      <p>
        <strong>
          <CodeText text={question} />
        </strong>
      </p>
      <p>
        <CodeText text={answer} />
      </p>
    </div>
  ));
  return (
    <SheetSection title={t('questions.likely')} canSplit>
      <StepList className="handout-steps handout-questions" steps={items} />
    </SheetSection>
  );
}

function Solution({ level, text }: Props) {
  const { t, i18n } = useTranslation('handout');
  const { score } = getLevelActivity(level);
  const applyFixes = <em lang={i18n.language}>{t('solution.fixes')}</em>;
  return (
    <SheetSection title={t('solution.title')} canSplit>
      {listSolutionSteps(level, text).map(({ id, title, steps }) => (
        <div key={id}>
          <h4 lang={text.lang}>{title}</h4>
          <StepList lang={text.lang} steps={steps.map((step) => step ?? applyFixes)} />
        </div>
      ))}
      {level.reference.length === 0 && <p>{t('solution.none')}</p>}
      {score === 'design' && <ReferenceDesigns level={level} text={text} />}
      {level.reference.length > 0 && level.twists === undefined && score === 'downtime' && (
        <div>
          <h4>{t('solution.reference')}</h4>
          <StepList className="handout-steps handout-commands" steps={level.reference.map(describeStep)} />
        </div>
      )}
    </SheetSection>
  );
}

function Causes({ level, text }: Props) {
  const { t } = useTranslation('handout');
  const groups = listCauseGroups(level, text);
  if (groups.length === 0) return null;
  const fixedGroups = groups.findIndex(({ draw }) => draw !== null);
  return (
    <SheetSection title={t('causes.title')} canSplit>
      {groups.map(({ draw, variants, causes }, index) => (
        <div key={causes[0]?.id}>
          <h4>
            {draw === null
              ? t('causes.always')
              : t('causes.pool', { count: draw, variants, group: index + 1 - fixedGroups })}
          </h4>
          {causes.map(({ id, role, summary, clues, fix }) => (
            <div key={id} className="handout-cause">
              <p>
                {role !== null && <strong>{t(`causes.role.${role}`)}: </strong>}
                <span lang={text.lang}>
                  <CodeText text={summary} />
                </span>
              </p>
              {clues.length > 0 && (
                <p className="handout-small">
                  <CodeText text={t('causes.clues', { clues: clues.join('; ') })} />
                </p>
              )}
              {fix.length > 0 && <StepList lang={text.lang} steps={fix} />}
            </div>
          ))}
        </div>
      ))}
    </SheetSection>
  );
}

function Mistakes({ level, text, mistakes }: Props & { readonly mistakes: readonly CommonMistake[] }) {
  const { t } = useTranslation('handout');
  const hasRequiredFix = level.setup.causes?.some(({ isRequired }) => isRequired) === true;
  if (mistakes.length === 0 && !hasRequiredFix) return null;
  return (
    <SheetSection title={t('mistakes.title')} canSplit>
      <ul className="handout-list">
        {mistakes.map(({ id, variant, actions, consequence, explanation, reason }) => (
          <li key={id}>
            {explanation === null || reason !== null ? (
              actions.length > 0 && <p>{actions.join(' ')}</p>
            ) : (
              <p lang={text.lang}>
                <CodeText text={`${text.mistakes?.[id] ?? ''} ${explanation}`.trim()} />
              </p>
            )}
            {variant !== null && (
              <p className="handout-small">
                {t('mistakes.variant')}{' '}
                <span lang={text.lang}>
                  <CodeText text={variant} />
                </span>
              </p>
            )}
            {reason !== null && (
              <p>
                <strong>{t(`mistakes.${reason.source}`)}</strong>{' '}
                {explanation !== null && (
                  <span lang={text.lang}>
                    <CodeText text={`${explanation} `} />
                  </span>
                )}
                <CodeText text={reason.text} />
              </p>
            )}
            {consequence !== '' && (
              <p>
                <strong>{t('mistakes.result')}</strong> {consequence}
              </p>
            )}
          </li>
        ))}
        {hasRequiredFix && <li>{t('mistakes.symptomOnly')}</li>}
      </ul>
    </SheetSection>
  );
}

function Discussion({ level, text, mistakes }: Props & { readonly mistakes: readonly CommonMistake[] }) {
  const { t } = useTranslation('handout');
  const { questions, takeaways } = listDiscussionQuestions(level, text, mistakes);
  const items = questions.map(({ prompt, subject, answer }) => {
    const isGenerated = prompt === 'mistake' && !Object.values(text.mistakes ?? {}).includes(subject);
    const lang = isGenerated ? undefined : text.lang;
    const isAuthored = prompt !== 'mistake' || mistakes.some(({ explanation }) => explanation === answer);
    return (
      <div key={subject}>
        <p>
          <strong>{t(`questions.${prompt}`)}</strong>{' '}
          <em lang={lang}>
            <CodeText text={subject} />
          </em>
        </p>
        <p>
          {t('questions.answer')}{' '}
          <span lang={isAuthored ? text.lang : undefined}>
            <CodeText text={answer} />
          </span>
        </p>
      </div>
    );
  });
  return (
    <>
      {items.length > 0 && (
        <SheetSection title={t('questions.title')} canSplit>
          <StepList className="handout-steps handout-questions" steps={items} />
        </SheetSection>
      )}
      {takeaways.length > 0 && (
        <SheetSection title={t('questions.takeaways')}>
          <ul className="handout-list" lang={text.lang}>
            {takeaways.map((takeaway) => (
              <li key={takeaway}>
                <CodeText text={takeaway} />
              </li>
            ))}
          </ul>
        </SheetSection>
      )}
    </>
  );
}
