import { type DragEvent, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ChosenFile, readDroppedFiles, toChosenFile } from '../../game/custom-levels/chosen-files.ts';
import type { LevelImportResult } from '../../game/custom-levels/import-levels.ts';
import { LevelErrorList } from '../../game/custom-levels/level-problems.tsx';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { FileButton } from '../../shell/controls/file-button.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';

/** The state of the current import. */
type State =
  | { readonly kind: 'idle' | 'reading' }
  | { readonly kind: 'done'; readonly found: LevelImportResult }
  /** Waiting for confirmation to replace the existing levels listed in `known`. */
  | { readonly kind: 'asking'; readonly found: LevelImportResult; readonly known: readonly string[] };

/** Parses and stores the selected levels, confirming before it replaces any. Loads the parser on demand. */
function useLevelImport() {
  const services = useServices();
  const [state, setState] = useState<State>({ kind: 'idle' });
  const isKnown = (levelId: string) => services.ownLevels.get()[levelId] !== undefined;
  const keep = async (found: LevelImportResult, existing: 'replace' | 'keep' = 'replace') => {
    const { addCustomLevels, saveImportedLevels } = await import('../../game/custom-levels/import-levels.ts');
    const files = found.levels.map((level) => level.files);
    await (existing === 'keep'
      ? addCustomLevels(services, files)
      : saveImportedLevels(services, found.levels));
    setState({ kind: 'done', found });
  };
  const take = async (selection: readonly ChosenFile[] | Promise<readonly ChosenFile[]>) => {
    setState({ kind: 'reading' });
    const chosen = await selection;
    if (chosen.length === 0) {
      setState({ kind: 'idle' });
      return;
    }
    const { readLevelImport } = await import('../../game/custom-levels/import-levels.ts');
    const found = await readLevelImport(chosen);
    const known = found.levels.map(({ levelId }) => levelId).filter(isKnown);
    if (known.length > 0) setState({ kind: 'asking', found, known });
    else await keep(found);
  };
  return { state, take, keep, cancel: () => setState({ kind: 'idle' }) };
}

/** Imports levels from a selected or dropped folder or ZIP file. */
export function LevelImportPanel() {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const { state, take, keep, cancel } = useLevelImport();
  const [isOver, setIsOver] = useState(false);
  const select = (files: readonly File[]) => void take(files.map(toChosenFile));
  const drop = (event: DragEvent) => {
    event.preventDefault();
    setIsOver(false);
    void take(readDroppedFiles(event.dataTransfer));
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the buttons are the keyboard alternative
    <div
      className="own-import"
      data-over={isOver}
      onDragOver={(event) => {
        event.preventDefault();
        setIsOver(true);
      }}
      onDragLeave={() => setIsOver(false)}
      onDrop={drop}
    >
      <p className="course-lead">{t('own.lead')}</p>
      <div className="app-row">
        <FileButton accept="folder" onSelect={select}>
          {t('own.folder')}
        </FileButton>
        <FileButton accept={['.zip', 'application/zip']} onSelect={select}>
          {t('own.zip')}
        </FileButton>
      </div>
      <div role="status">
        {state.kind === 'reading' && <p>{t('own.reading')}</p>}
        {state.kind === 'done' && state.found.levels.length > 0 && (
          <p className="app-notice" data-kind="done">
            {t('own.done', { count: state.found.levels.length })}
          </p>
        )}
      </div>
      {state.kind === 'done' && state.found.problems.length > 0 && (
        <LevelErrorList
          title={t('own.wrong', { count: state.found.problems.length })}
          problems={state.found.problems}
        />
      )}
      {state.kind === 'asking' && (
        <ConfirmDialog
          title={t('own.replaceTitle')}
          body={t('own.replaceBody', {
            levels: state.known.map((levelId) => textsOf(levelId).title).join(', '),
          })}
          confirm={t('own.replace')}
          onCancel={cancel}
          onConfirm={() => void keep(state.found)}
        >
          <ActionButton onPress={() => void keep(state.found, 'keep')}>{t('own.keepBoth')}</ActionButton>
        </ConfirmDialog>
      )}
    </div>
  );
}
