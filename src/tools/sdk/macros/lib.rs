//! The attributes of `lamplight-sdk`. Lamplight needs the names of variants and fields as constants, which serde does
//! not provide.

use proc_macro2::TokenStream;
use quote::quote;
use syn::ext::IdentExt;
use syn::{Data, DeriveInput, Error, Fields, Ident};

/// Makes an enum or a struct usable as a message, timer, request, response or record, or as a part of one.
///
/// It derives `Clone`, `PartialEq`, `Debug`, `Serialize` and `Deserialize`, and for an enum without fields also `Copy`
/// and `Eq`. Put it above your own `#[derive]`.
#[proc_macro_attribute]
pub fn data(arguments: proc_macro::TokenStream, item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    expand(arguments.into(), item.into(), expand_data).into()
}

/// Makes a struct the state of a node. Its fields are drawn with `Debug`, and become facts for conditions.
///
/// It derives `Clone`, `PartialEq` and `Debug`. Put it above your own `#[derive]`.
#[proc_macro_attribute]
pub fn state(arguments: proc_macro::TokenStream, item: proc_macro::TokenStream) -> proc_macro::TokenStream {
    expand(arguments.into(), item.into(), expand_state).into()
}

type Expanded = syn::Result<TokenStream>;

fn expand(arguments: TokenStream, item: TokenStream, with: fn(&DeriveInput) -> Expanded) -> TokenStream {
    let expanded = syn::parse2(item.clone()).and_then(|input: DeriveInput| {
        if !arguments.is_empty() {
            Err(Error::new_spanned(arguments, "this attribute takes no arguments"))
        } else if !input.generics.params.is_empty() {
            Err(Error::new_spanned(
                &input.generics,
                "this type cannot be generic; wrap it in one that is not",
            ))
        } else {
            with(&input)
        }
    });
    // The item stays, so that one mistake does not make every use of the type an error too.
    expanded.unwrap_or_else(|error| TokenStream::from_iter([error.into_compile_error(), item]))
}

/// A `#[derive]` of the common traits and of `further`, except those that the item derives itself.
fn missing_derives(input: &DeriveInput, further: &[&str]) -> Expanded {
    let names = ["Clone", "PartialEq", "Debug"].iter().chain(further);
    let mut missing: Vec<syn::Path> = names.map(|name| syn::parse_str(name)).collect::<Result<_, _>>()?;
    let name = |path: &syn::Path| path.segments.last().map(|segment| segment.ident.to_string());
    for attribute in input.attrs.iter().filter(|attribute| attribute.path().is_ident("derive")) {
        attribute.parse_nested_meta(|own| {
            missing.retain(|path| name(path) != name(&own.path));
            Ok(())
        })?;
    }
    Ok(quote!(#[derive(#(#missing),*)]))
}

fn name_of(ident: &Ident) -> String {
    ident.unraw().to_string()
}

fn expand_data(input: &DeriveInput) -> Expanded {
    let ident = &input.ident;
    let mut traits =
        vec!["::lamplight_sdk::private::serde::Serialize", "::lamplight_sdk::private::serde::Deserialize"];
    let (variants, index) = match &input.data {
        Data::Struct(data) => (vec![(ident, &data.fields)], quote!(0)),
        Data::Enum(data) => {
            if data.variants.iter().all(|variant| variant.fields.is_empty()) {
                traits.extend(["Copy", "Eq"]);
            }
            let (idents, indexes) = (data.variants.iter().map(|it| &it.ident), 0..data.variants.len());
            let index = quote!(match *self { #(Self::#idents { .. } => #indexes,)* });
            (data.variants.iter().map(|variant| (&variant.ident, &variant.fields)).collect(), index)
        }
        Data::Union(_) => return Err(Error::new_spanned(ident, "#[data] needs an enum or a struct")),
    };
    let names = variants.iter().map(|(ident, _)| name_of(ident));
    let fields = variants.iter().map(|(_, fields)| {
        let names = fields.iter().map(|field| field.ident.as_ref().map(name_of).unwrap_or_default());
        quote!(&[#(#names),*])
    });
    let derives = missing_derives(input, &traits)?;
    // A helper attribute must follow the derive that introduces it, which may be the item's own.
    let mut item = input.clone();
    item.attrs.push(syn::parse_quote!(#[serde(crate = "::lamplight_sdk::private::serde")]));
    Ok(quote! {
        #derives
        #item

        impl ::lamplight_sdk::Data for #ident {
            const VARIANTS: &'static [&'static str] = &[#(#names),*];
            const VARIANT_FIELDS: &'static [&'static [&'static str]] = &[#(#fields),*];

            fn variant_index(&self) -> usize {
                #index
            }
        }
    })
}

fn expand_state(input: &DeriveInput) -> Expanded {
    let ident = &input.ident;
    let fields = match &input.data {
        Data::Struct(data) if !matches!(data.fields, Fields::Unnamed(_)) => &data.fields,
        _ => return Err(Error::new_spanned(ident, "#[state] needs a struct with named fields")),
    };
    let idents = Vec::from_iter(fields.iter().filter_map(|field| field.ident.as_ref()));
    let names = idents.iter().map(|ident| name_of(ident));
    let (types, indexes) = (fields.iter().map(|field| &field.ty), 0..idents.len());
    let derives = missing_derives(input, &[])?;
    Ok(quote! {
        #derives
        #input

        impl ::lamplight_sdk::State for #ident {
            const FIELDS: &'static [::lamplight_sdk::private::StateField] = {
                #[allow(unused_imports)]
                use ::lamplight_sdk::private::{KindOf, StateField, TextKind as _};
                &[#(StateField { name: #names, kind: KindOf::<#types>::KIND }),*]
            };

            fn field_at(&self, index: usize) -> &dyn ::core::fmt::Debug {
                match index {
                    #(#indexes => &self.#idents,)*
                    _ => &(),
                }
            }
        }
    })
}
