import { useTranslation } from 'react-i18next';
import { describeComponent } from '#content';
import { translate } from '#i18n';
import { joinParagraphs, LevelTextField, splitParagraphs } from '../level-text-field.tsx';
import { EditorSection } from '../section.tsx';
import { useLevelDraft } from '../use-level-draft.ts';

/** Edits the title and the ticket, which is the level's briefing, and shows the diagnoses that count. */
export function TicketStep() {
  const { t } = useTranslation(['lab', 'editor', 'incident']);
  const { state } = useLevelDraft();
  return (
    <EditorSection id="ticket" title={t('ticket.title')} text={t('ticket.text')}>
      <LevelTextField label={t('editor:story.name')} path={['title']} read={({ title }) => title ?? ''} />
      <LevelTextField
        label={t('ticket.field')}
        path={['briefing']}
        read={({ briefing }) => joinParagraphs(briefing)}
        write={splitParagraphs}
        lines={5}
        hint={t('editor:story.paragraphs')}
      />
      <div className="lab-causes">
        <h3>{t('ticket.causes')}</h3>
        <ol>
          {(state.level.causes ?? []).map(({ id, kind, otherKinds = [], components = [] }) => (
            <li key={id}>
              {t('ticket.cause', {
                kinds: [kind, ...otherKinds].map((one) => t(`incident:cause.${one}`)).join(' / '),
                components: components.map((name) => describeComponent(name, translate)).join(' / '),
              })}
            </li>
          ))}
        </ol>
        <p className="app-hint">{t('ticket.causesHint')}</p>
      </div>
    </EditorSection>
  );
}
