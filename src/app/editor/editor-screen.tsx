import { type ReactNode, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isSandboxLab } from '../game/custom-levels/create-level.ts';
import { downloadLevelZip } from '../game/custom-levels/export-level.ts';
import { useServices } from '../platform/services.ts';
import { announce } from '../shell/announcements.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { useLevelTitle } from '../shell/level-title.ts';
import { LoadingScreen } from '../shell/loading-screen.tsx';
import { useResolvedValue } from '../shell/use-resolved-value.ts';
import { ClientAccessSection } from './client-access-section.tsx';
import { type LevelDraft, openDraft } from './draft.ts';
import { FaultsSection } from './faults-section.tsx';
import { ErrorSummary, ErrorSummaryButton } from './field-errors.tsx';
import { HardwareSection } from './hardware-section.tsx';
import { LabSteps } from './lab/lab-steps.tsx';
import { LevelSettingsSection } from './level-settings-section.tsx';
import { LevelTextsSection } from './level-texts-section.tsx';
import { ObjectivesSection } from './objectives-section.tsx';
import { openPreview } from './open-preview.ts';
import { ScoringSection } from './scoring-section.tsx';
import { SolutionSection } from './solution-section.tsx';
import { StartingStateSection } from './starting-state-section.tsx';
import { DraftProvider, useLevelDraft } from './use-level-draft.ts';
import { ValidationSection } from './validation-section.tsx';
import './editor.css';

/**
 * The level editor. Texts and lists are edited here. Hardware, setup steps and the solution are recorded in
 * the rack room.
 */
export function EditorScreen({ levelId }: { readonly levelId: string }) {
  const services = useServices();
  const draft = useResolvedValue(() => openDraft(services, levelId), levelId);
  if (draft === null) return <LoadingScreen />;
  return (
    <DraftProvider value={draft}>
      <Editor levelId={levelId} />
    </DraftProvider>
  );
}

/** Remembers the chosen view while the author records something in the rack room. */
const labsWithAllSettings = new Set<string>();

function Editor({ levelId }: { readonly levelId: string }) {
  const { t } = useTranslation(['editor', 'lab']);
  const { draft } = useLevelDraft();
  const [showsAll, setShowsAll] = useState(() => labsWithAllSettings.has(levelId));
  const showsSteps = isSandboxLab(levelId) && !showsAll;
  const toggleView = () => {
    if (showsAll) labsWithAllSettings.delete(levelId);
    else labsWithAllSettings.add(levelId);
    setShowsAll(!showsAll);
  };
  const title = useLevelTitle(levelId);
  useUndoKey(draft);
  useEffect(() => draft.follow(), [draft]);
  return (
    <div className="app-screen">
      <main className="app-page editor" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>
            {t(showsSteps ? 'lab:page.title' : 'title')}: {title}
          </h1>
          <Toolbar levelId={levelId}>
            {isSandboxLab(levelId) && (
              <ActionButton onPress={toggleView}>
                {t(showsSteps ? 'lab:page.showAll' : 'lab:page.showSteps')}
              </ActionButton>
            )}
          </Toolbar>
        </header>
        {showsSteps ? <LabSteps /> : <AllSettings />}
      </main>
    </div>
  );
}

function AllSettings() {
  const { t } = useTranslation('editor');
  const { state } = useLevelDraft();
  return (
    <>
      <p className="app-text">{t('lead')}</p>
      <ErrorSummary />
      <LevelTextsSection />
      <LevelSettingsSection />
      <ContentSections />
      <ValidationSection
        title={t('proof.title')}
        text={t('proof.text')}
        obstacle={
          state.problems.length === 0 ? null : (
            <>
              <p>{t('check.first')}</p>
              <ErrorSummaryButton />
            </>
          )
        }
      />
    </>
  );
}

/** A challenge has no running cluster, so the sections that describe one would only make it invalid. */
function ContentSections() {
  const { t } = useTranslation('editor');
  const { state } = useLevelDraft();
  if (state.level.challenge !== undefined)
    return (
      <>
        <p className="app-notice">{t('challengeNote')}</p>
        <ObjectivesSection />
      </>
    );
  return (
    <>
      <ClientAccessSection />
      <HardwareSection />
      <StartingStateSection />
      <ObjectivesSection />
      <FaultsSection />
      <ScoringSection />
      <SolutionSection />
    </>
  );
}

function Toolbar({ levelId, children }: { readonly levelId: string; readonly children: ReactNode }) {
  const { t } = useTranslation('editor');
  const services = useServices();
  const { draft, state } = useLevelDraft();
  return (
    <div className="app-row">
      <ActionButton
        isDisabled={!state.canUndo}
        aria-keyshortcuts="Control+Z"
        onPress={() => undo(draft, t('undone'))}
      >
        {t('undo')}
      </ActionButton>
      <ActionButton onPress={() => void downloadLevelZip(services.storage, levelId)}>
        {t('export')}
      </ActionButton>
      {/* A click commits the field that has the focus, so the button must stay during the check that follows. */}
      {state.problems.length === 0 && (
        <ActionButton onPress={() => void openPreview(services, draft)}>{t('play')}</ActionButton>
      )}
      {children}
    </div>
  );
}

function undo(draft: LevelDraft, announcement: string): void {
  if (!draft.state.get().canUndo) return;
  draft.undo();
  announce(announcement);
}

/** Handles Ctrl+Z, except in text fields, which keep their native undo. */
function useUndoKey(draft: LevelDraft): void {
  const { t } = useTranslation('editor');
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const isUndo = event.key.toLowerCase() === 'z' && (event.ctrlKey || event.metaKey) && !event.shiftKey;
      const isTyping =
        event.target instanceof Element && event.target.matches('input:not([type=checkbox]), textarea');
      if (!isUndo || isTyping) return;
      event.preventDefault();
      undo(draft, t('undone'));
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [draft, t]);
}
