import { useTranslation } from 'react-i18next';
import type { LevelText } from '#levels';
import type { ObjectiveView } from '#session';
import { GlossaryText } from '../../../shell/glossary/glossary-text.tsx';

/** Shows a colleague's offer, or how to check their work. The objective bar shows their progress. */
export function ColleagueTask(props: { readonly view: ObjectiveView; readonly text: LevelText | null }) {
  const { t } = useTranslation('room');
  const { view, text } = props;
  const state = view.colleague?.state;
  const written = text?.objectives[view.id]?.colleague;
  const detail = state === 'offered' ? written?.offer : state === 'flawed' ? written?.check : undefined;
  if (detail === undefined) return null;
  return (
    <div className="colleague-task">
      <p className="steps-note" lang={text?.lang}>
        <GlossaryText text={detail} />
      </p>
      {state === 'offered' && <p className="steps-note">{t('colleague.how')}</p>}
    </div>
  );
}
