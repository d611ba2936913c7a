// Draws slides into a PDF, one to a page, as vectors with selectable text.

import PDFDocument from "pdfkit";
import { buffer } from "node:stream/consumers";
import type { Item, Shape, Style } from "../../../../web/embed/display-list.ts";
import type { Slides } from "../../../../web/embed/slides.ts";
import { type Font, textRuns } from "./fonts.ts";

/** A CSS pixel in points. */
const POINTS = 0.75;
const SHARE_BEFORE_ANCHOR: Record<string, number> = { start: 0, middle: 0.5, end: 1 };

interface Canvas {
  pdf: PDFKit.PDFDocument;
  colors: Slides["colors"];
  fonts: Font[];
}

function drawText({ pdf, fonts }: Canvas, { text, font: { size, weight }, anchor }: Extract<Shape, { type: "text" }>): void {
  const use = (font: Font) => pdf.font(font.face.postscriptName).fontSize(size);
  const runs = textRuns(text, weight, fonts).map((run) => ({ ...run, width: use(run.font).widthOfString(run.text) }));
  let x = -SHARE_BEFORE_ANCHOR[anchor] * runs.reduce((sum, { width }) => sum + width, 0);
  for (const run of runs) {
    use(run.font).text(run.text, x, 0, { baseline: "alphabetic", lineBreak: false });
    x += run.width;
  }
}

function drawShape(pdf: Canvas["pdf"], shape: Shape, { fill, stroke, width = 1, dash, round }: Style): void {
  pdf.lineWidth(width).lineCap(round ? "round" : "butt");
  // PDFKit refuses a dash of length 0, which SVG draws as a dot.
  if (dash) pdf.dash(Math.max(dash[0], 0.01), { space: Math.max(dash[1], 0.01) });
  if (shape.type === "rect") pdf.roundedRect(0, 0, shape.width, shape.height, shape.radius);
  if (shape.type === "circle") pdf.circle(0, 0, shape.radius);
  if (shape.type === "path") pdf.path(shape.d);
  if (fill && stroke) pdf.fillAndStroke();
  else if (fill) pdf.fill();
  else pdf.stroke();
}

function draw(canvas: Canvas, { at = [0, 0], shape, style = {} }: Item, parentOpacity: number): void {
  const { pdf, colors } = canvas;
  const opacity = parentOpacity * (style.opacity ?? 1);
  pdf.save().translate(...at);
  if (style.fill) pdf.fillColor(colors[style.fill], opacity);
  if (style.stroke) pdf.strokeColor(colors[style.stroke], opacity);
  if (shape.type === "group") for (const item of shape.items) draw(canvas, item, opacity);
  else if (shape.type === "text") drawText(canvas, shape);
  else if (style.fill ?? style.stroke) drawShape(pdf, shape, style);
  pdf.restore();
}

export function toPdf({ slides, colors }: Slides, fonts: Font[]): Promise<Buffer> {
  // An empty font keeps PDFKit from loading Helvetica. With a fixed date, the same figure gives the same file.
  const pdf = new PDFDocument({ autoFirstPage: false, font: "", info: { Title: slides[0].list.label, Creator: "Lamplight", CreationDate: new Date(0) } });
  for (const { bytes, face, isCollection } of fonts) pdf.registerFont(face.postscriptName, bytes, isCollection ? face.postscriptName : undefined);
  for (const { list } of slides) {
    pdf.addPage({ size: [list.width * POINTS, list.height * POINTS], margin: 0 }).scale(POINTS);
    for (const item of list.layers.flatMap(({ items }) => items)) draw({ pdf, colors, fonts }, item, 1);
  }
  pdf.end();
  return buffer(pdf);
}
