import { expect } from 'vitest';
import { validateCommand } from '#domain';
import { validateWizardPage, type WizardSpec } from '../../src/consoles/shared/wizard-machine.ts';
import type { EngineHarness } from './engine-harness.ts';

/** Steps through a wizard's model without rendering it. */
export class WizardDriver<Fields, Page extends string> {
  fields: Fields;
  readonly #run: EngineHarness;
  readonly #spec: WizardSpec<Fields, Page>;

  constructor(run: EngineHarness, spec: WizardSpec<Fields, Page>, fields: Fields) {
    this.#run = run;
    this.#spec = spec;
    this.fields = fields;
  }

  /** Fills in a page and asserts that it belongs to the wizard and passes validation. */
  next(page: Page, fill: (fields: Fields) => Partial<Fields> = () => ({})): void {
    this.fields = { ...this.fields, ...fill(this.fields) };
    const pages = this.#spec.getPages(this.fields);
    expect(pages).toContain(page);
    const query = (command: Parameters<typeof validateCommand>[1]) =>
      validateCommand(this.#run.world, command);
    const state = { page, fields: this.fields };
    expect(validateWizardPage(this.#spec, state, pages.at(-1) ?? page, query)).toBeNull();
  }

  /** Submits the wizard's command. */
  finish(): void {
    this.#run.do(this.#spec.buildCommand(this.fields));
  }
}
