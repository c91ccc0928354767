import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { mistakeFrom, solutionFrom } from '#authoring';
import type { Session } from '#session';
import { additions } from './draft.ts';
import { WorkshopButton } from './hardware.tsx';
import { freeId } from './objectives.tsx';
import { Pending } from './pending.tsx';
import { searchMistakes } from './search-mistakes.ts';
import { RemoveButton, Section } from './section.tsx';
import { useDraft } from './use-draft.ts';

/** Manages the reference solution and the faulty runs, which the author records by playing the level. */
export function Solution() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useDraft();
  const { solution, mistakes } = state;
  const asSolution = (session: Session) =>
    draft.edit([{ file: 'solution.yaml', path: ['steps'], value: solutionFrom(session) }]);
  const asMistake = (session: Session) => {
    const id = freeId(
      'mistake',
      mistakes.map((one) => one.id),
    );
    const { mistake, solutionEdits } = mistakeFrom(session, id, solution);
    draft.edit([
      ...solutionEdits.map((edit) => ({ file: 'solution.yaml', ...edit })),
      ...additions('blunders.yaml', ['blunders'], mistakes, [mistake]),
    ]);
  };
  return (
    <Section id="solution" title={t('editor:solution.title')} text={t('editor:solution.text')}>
      <p>
        {solution.length === 0
          ? t('editor:solution.none')
          : t('editor:solution.steps', { count: solution.length })}
      </p>
      <Pending
        workshop="solve"
        text={(session) => {
          const { outcome, medal } = session.report();
          return t('editor:pending.solve', {
            outcome: t(`editor:outcome.${outcome}`),
            medal: t(`app:medal.${medal}`),
          });
        }}
        takings={[
          { text: t('editor:pending.asSolution'), take: asSolution },
          ...(solution.length === 0 ? [] : [{ text: t('editor:pending.asMistake'), take: asMistake }]),
        ]}
      />
      <WorkshopButton workshop="solve" text={t('editor:solution.open')} />
      <Mistakes />
    </Section>
  );
}

function Mistakes() {
  const { t } = useTranslation(['editor', 'app']);
  const { draft, state } = useDraft();
  const [search, setSearch] = useState<'idle' | 'running' | number>('idle');
  const { mistakes, solution, problems } = state;
  const find = async () => {
    const { compiled } = draft.check();
    if (!compiled.ok) return;
    setSearch('running');
    const found = await searchMistakes(compiled.value);
    const added = found.filter(({ id }) => !mistakes.some((one) => one.id === id));
    if (added.length > 0) draft.edit(additions('blunders.yaml', ['blunders'], mistakes, added));
    setSearch(added.length);
  };
  return (
    <>
      <ul className="editor-list">
        {mistakes.map(({ id, expect }, index) => (
          <li key={id} className="app-row">
            <span>
              {t('editor:solution.mistake', {
                id,
                outcome: t(`editor:outcome.${expect?.outcome ?? 'lost'}`),
                medal: t(`app:medal.${expect?.medal ?? 'none'}`),
              })}
            </span>
            <RemoveButton
              name={id}
              section="solution"
              onRemove={() => {
                draft.edit([{ file: 'blunders.yaml', path: ['blunders', index], value: undefined }]);
              }}
            />
          </li>
        ))}
      </ul>
      {solution.length > 0 && problems?.length === 0 && (
        <div className="app-row">
          <button
            type="button"
            className="app-button"
            aria-disabled={search === 'running'}
            onClick={() => void (search === 'running' ? null : find())}
          >
            {t('editor:solution.find')}
          </button>
        </div>
      )}
      <p role="status">
        {search === 'running' && t('editor:solution.finding')}
        {search === 0 && t('editor:solution.notFound')}
        {typeof search === 'number' && search > 0 && t('editor:solution.found', { count: search })}
      </p>
    </>
  );
}
