import { type ReactNode, type RefObject, useEffect, useId, useRef, useState } from 'react';
import { Button } from '../fields/button.tsx';
import { useRetainedState } from '../retained-state.tsx';
import { useTranslator } from '../use-text.ts';
import { VisuallyHidden } from '../visually-hidden.tsx';
import { Dialog } from './dialog.tsx';
import { WizardHeaderArt, WizardWatermark } from './wizard-art.tsx';
import { findAdjacentPage, type WizardPage } from './wizard-model.ts';
import { WizardValidationScope } from './wizard-validation-scope.tsx';

export interface WizardProps<Id extends string = string> {
  readonly title: string;
  readonly icon?: ReactNode;
  readonly pages: readonly WizardPage<Id>[];
  /** The controlled current page. If omitted, the wizard starts on the first page. */
  readonly pageId?: Id;
  readonly onPageChange?: (pageId: Id) => void;
  readonly onFinish: () => void;
  readonly onCancel: () => void;
  /** A custom label for the Finish button. */
  readonly finishLabel?: string;
  /** `dialog` (the default) opens a modal dialog over the enclosing window. `window` fills that window. */
  readonly presentation?: 'dialog' | 'window';
  /** Whether the pages are listed beside the current one, as in current versions of Windows. */
  readonly hasStepList?: boolean;
}

/** A classic Windows wizard. Enter activates Next or Finish. If it is shown as a dialog, Escape cancels. */
export function Wizard<Id extends string>(props: WizardProps<Id>): ReactNode {
  const wizard = useWizard(props);
  if (props.presentation !== 'window') {
    return (
      <Dialog
        title={props.title}
        icon={props.icon}
        className="c-wizard-dialog"
        width={props.hasStepList ? 40 : 34}
        onClose={wizard.cancel}
        onSubmit={wizard.next}
        buttons={<WizardButtons wizard={wizard} />}
      >
        <WizardBody wizard={wizard} />
      </Dialog>
    );
  }
  return (
    <form
      className="c-wizard-window"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        wizard.next();
      }}
    >
      <WizardBody wizard={wizard} />
      <div className="c-dialog-buttons">
        <WizardButtons wizard={wizard} />
      </div>
    </form>
  );
}

interface WizardControl {
  readonly page: WizardPage;
  readonly position: number;
  readonly total: number;
  /** The pages to list beside the current one. */
  readonly steps: readonly WizardPage[];
  readonly isLast: boolean;
  readonly canNext: boolean;
  readonly canBack: boolean;
  readonly finishLabel: string | undefined;
  /** Whether the user pressed Next on this page while it was disabled. */
  readonly wasTried: boolean;
  readonly next: () => void;
  readonly back: () => void;
  readonly cancel: (() => void) | undefined;
}

function useWizard<Id extends string>(props: WizardProps<Id>): WizardControl {
  const first = props.pages[0];
  if (first === undefined) throw new Error('A wizard needs at least one page.');
  const [ownId, setOwnId] = useRetainedState('wizard.ownId', first.id);
  const [triedId, setTriedId] = useState<string | null>(null);
  const currentId = props.pageId ?? ownId;
  const page = props.pages.find((candidate) => candidate.id === currentId) ?? first;
  const following = findAdjacentPage(props.pages, page.id, 1);
  const previous = findAdjacentPage(props.pages, page.id, -1);
  const canNext = page.canNext !== false;
  const goTo = (id: Id) => {
    setOwnId(id);
    setTriedId(null);
    props.onPageChange?.(id);
  };
  const shown = props.pages.filter((candidate) => candidate.isSkipped !== true);
  return {
    page,
    position: shown.indexOf(page) + 1,
    total: shown.length,
    steps: props.hasStepList ? shown : [],
    isLast: following === null,
    canNext,
    canBack: previous !== null && page.canBack !== false,
    finishLabel: props.finishLabel,
    wasTried: triedId === page.id,
    next: () => {
      if (!canNext) setTriedId(page.id);
      if (!canNext || page.onNext?.() === false) return;
      if (following === null) props.onFinish();
      else goTo(following.id);
    },
    back: () => previous !== null && goTo(previous.id),
    cancel: page.canCancel === false ? undefined : props.onCancel,
  };
}

function WizardBody({ wizard }: { wizard: WizardControl }): ReactNode {
  const t = useTranslator();
  const { page, position, total, steps, wasTried } = wizard;
  const heading = useRef<HTMLHeadingElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const titleId = useId();
  useFocusOnPage(page.id, content, heading);
  const isInterior = (page.kind ?? 'interior') === 'interior';
  const step = t('ui:wizard.step', { current: position, total, title: page.title });
  const head = (
    <h2
      ref={heading}
      id={titleId}
      tabIndex={-1}
      className="c-wizard-title"
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        wizard.next();
      }}
    >
      {page.title}
      <VisuallyHidden>{` (${step})`}</VisuallyHidden>
    </h2>
  );
  if (isInterior) {
    const fields = (
      <WizardValidationScope key={page.id} box={content} titleId={titleId} wasTried={wasTried}>
        {page.content}
      </WizardValidationScope>
    );
    return (
      <div className="c-wizard" data-kind="interior">
        <header className="c-wizard-header">
          <div>
            {head}
            {page.subtitle ? <p className="c-wizard-subtitle">{page.subtitle}</p> : null}
          </div>
          <WizardHeaderArt />
        </header>
        {steps.length === 0 ? (
          fields
        ) : (
          <div className="c-wizard-main">
            <ol className="c-wizard-steps">
              {steps.map(({ id, title }) => (
                <li key={id} aria-current={id === page.id && 'step'}>
                  {title}
                </li>
              ))}
            </ol>
            {fields}
          </div>
        )}
      </div>
    );
  }
  return (
    <div className="c-wizard" data-kind="exterior">
      <WizardWatermark />
      <div className="c-wizard-exterior" key={page.id}>
        {head}
        {page.subtitle ? <p className="c-wizard-subtitle">{page.subtitle}</p> : null}
        <WizardValidationScope box={content} titleId={titleId} wasTried={wasTried}>
          {page.content}
        </WizardValidationScope>
      </div>
    </div>
  );
}

const FIELD =
  'input:not([type=hidden], [readonly], [tabindex="-1"], :disabled), textarea:not([readonly]), select, button[aria-haspopup=listbox], [role=listbox]';

/** When a page opens, focuses its `data-autofocus` element, its first field or its heading, in that order. */
function useFocusOnPage(
  pageId: string,
  content: RefObject<HTMLElement | null>,
  heading: RefObject<HTMLElement | null>,
): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once for each page
  useEffect(() => {
    const box = content.current;
    if (box === null || box.contains(document.activeElement)) return;
    const target =
      box.querySelector<HTMLElement>('[data-autofocus]') ?? box.querySelector<HTMLElement>(FIELD);
    (target ?? heading.current)?.focus({ preventScroll: true });
  }, [pageId]);
}

function WizardButtons({ wizard }: { wizard: WizardControl }): ReactNode {
  const t = useTranslator();
  const { page, isLast, canNext, canBack } = wizard;
  const label = isLast ? (wizard.finishLabel ?? t('ui:wizard.finish')) : t('ui:wizard.next');
  return (
    <>
      <span className="c-button-pair">
        <Button onPress={wizard.back} isDisabled={!canBack}>
          {t('ui:wizard.back')}
        </Button>
        <Button
          type="submit"
          isDefault
          isDisabled={!canNext}
          reason={page.nextDisabledReason}
          onDisabledPress={wizard.next}
        >
          {label}
        </Button>
      </span>
      <Button onPress={() => wizard.cancel?.()} isDisabled={wizard.cancel === undefined}>
        {t('ui:wizard.cancel')}
      </Button>
    </>
  );
}
