maitred_room(formats)
